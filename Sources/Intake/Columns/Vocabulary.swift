import Foundation

/// The words for one idea in several languages, in lower case and without accents.
///
/// No list is complete. A word that is missing causes a question, not a guess.
struct Vocabulary {
    private let words: Set<String>
    /// Found inside words too, for endings, compounds and scripts without spaces.
    private let stems: [String]

    private init(words: String = "", stems: String = "") {
        func list(_ text: String) -> [String] {
            text.withoutAccents.split(whereSeparator: \.isWhitespace).map(String.init)
        }
        (self.words, self.stems) = (Set(list(words)), list(stems))
    }

    func matches(_ term: String) -> Bool {
        words.contains(term) || stems.contains { term.contains($0) }
    }

    func matches(_ name: ColumnName) -> Bool { name.terms.contains(where: matches) }

    // MARK: Evidence of generation

    static let solar = Vocabulary(
        words: "pv epv fv", stems: "solar solair photovolt fotovolt fotowolt zonne 光伏 太陽光")
    static let generation = Vocabulary(
        words: "produced totwhout eac eday etotal gerada gerado rendimiento uzysk",
        stems: """
            production produktion produkcj produccion producao produzion productie produit prodott
            producid produzid generation generated generacion generad geracao generat yield erzeug
            ertrag opwek opgewekt opbrengst uretim 发电 發電 発電 발전 выработ генерац
            """)

    // MARK: What rules a column out

    static let consumption = Vocabulary(
        words: "load loads used use usage demand self own last lasten carga cargas carico carichi",
        stems: """
            consum consomm verbrauch verbruik forbruk forbrug zuzyc tuketim heater 用电 消耗 负载 消費
            потреблен
            """)
    /// Places where energy is used.
    static let premises = Vocabulary(
        words: "home house household vehicle ev wallbox haus casa hogar maison huis")
    static let exchange = Vocabulary(
        words: """
            feed feedin fed sold sell sale sales bought buy returned delivered received excess
            surplus vendida venduta vendue ceduta achat vente compra venta oddana pobrana pobor
            """,
        stems: """
            import export purchas inject inyec injet einspeis eingespeist bezug bezogen uberschuss
            exceden ecceden vertid comprad acquist preliev prelevat immiss immess soutir levering
            geleverd afname overschot 上网 买电 购电 馈电 売電 買電
            """)
    static let grid = Vocabulary(
        words: "grid mains utility net red rede rete reseau siec", stems: "netz 电网")
    static let battery = Vocabulary(
        words: "charge charged charging bess soc accu akku",
        stems: "batter bateri discharg powerwall storage speicher ladung geladen descarga 电池 充电 放电")
    static let otherSource = Vocabulary(
        words: "dg genset generator generador gerador generatore gen gas fuel chp bhkw groupe",
        stems: "diesel gasoil electrogen elettrogen aggregaat wind eolic eolien hydro hidro biogas")
    static let plan = Vocabulary(
        words: """
            plan planned goal ideal potential possible lost loss losses meta ziel doel cible but
            average avg mean typical reference previous prior p50 p90 attesa atteso
            """,
        stems: """
            target theoret theoriq teoric expect forecast predict anticipat estim budget simulat
            modeled modelled projected guarante baseline curtail prognos erwart geplant planung
            soll vorhersage vorjahr verlust previs prevu attendu objecti objetivo obiettivo
            esperad stimat perdid perte verwacht voorspel begroot geschat streef 理论 计划 预测 目标
            予測 目標
            """)
    static let relative = Vocabulary(
        words: "ghi poa",
        stems: "radia insolat strahlung irraggia rayonnement straling specific spezifisch especific"
    )
    static let power = Vocabulary(
        words: "power pac ppv moc watt watts",
        stems: "leistung potencia potenza puissance vermogen 功率")
    static let noEnergy = Vocabulary(
        words: "id no nr co2 co ratio hours hour efficiency samples count status code",
        stems: """
            price cost revenue income saving earning preis kosten erlos precio prix tarif temp volt
            current frequen capacit
            """)

    // MARK: Others

    /// After a word for solar: where the energy went.
    static let towards = Vocabulary(words: "to into an zu zum zur ins a al para vers naar verso")
    /// Names of a meter's count.
    static let counter = Vocabulary(
        words: "index indice register lectura leitura lettura releve",
        stems: "reading meterstand tellerstand ablesung")
    /// Words that change nothing about which energy it is.
    private static let neutral = Vocabulary(
        words: """
            value values val wert valor valore valeur waarde quantity amount menge state total
            totals tot totale totaal sum summe gesamt daily day today hourly hour weekly monthly
            month year yearly annual this date interval period lifetime cumulative counter odometer
            delta first actual measured metered meter metering real reelle reale ist active activa
            attiva ativa ac dc output out inverter inverters inversor onduleur omvormer system plant
            site station device power electric electrical electricity strom in of the per de del da
            do di du la en dia jour giorno dag tag diaria zahlerstand zaehlerstand wechselrichter
            """, stems: "energ 电量 電力量")
    static let harmless = [neutral, counter, solar, generation]
}

extension String {
    /// In lower case, with plain letters and digits: `Geração m²` gives `geracao m2`.
    var withoutAccents: String {
        let scalars = lowercased().decomposedStringWithCompatibilityMapping.unicodeScalars
        return String(scalars.filter { $0.properties.generalCategory != .nonspacingMark })
    }
}
