import Foundation

/// The words for one idea in several languages, in lower case and without accents.
///
/// No list is complete. A word that is missing causes a question, not a guess.
struct Vocabulary {
    private let words: Set<String>
    /// Found inside words too, for endings, compounds and scripts without spaces.
    private let stems: [String]

    private init(words: String = "", stems: String = "", including base: Vocabulary? = nil) {
        func list(_ text: String) -> [String] {
            text.withoutAccents.split(whereSeparator: \.isWhitespace).map(String.init)
        }
        self.words = Set(list(words)).union(base?.words ?? [])
        self.stems = list(stems) + (base?.stems ?? [])
    }

    func matches(_ term: String) -> Bool {
        // A German "Vertrag" is a contract, although it contains the word for yield.
        words.contains(term)
            || stems.contains {
                term.contains($0)
                    && ($0 != "ertrag" || !term.contains("vertrag") || term.hasPrefix("pv"))
            }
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

    // MARK: What rules a file out, wherever it stands

    // These words are rare in the names of places and in the small talk of a report.
    static let plainConsumption = Vocabulary(
        words: "usage",
        stems: """
            consum consomm verbrauch verbruik forbruk forbrug zuzyc tuketim lastgang 用电 消費 使用量
            потреблен kulutus spotreb tarbitud tarbimine צריכה fogyaszt potrosnj poraba suvartoj
            paterin споживан расход καταναλωσ 使用電力 用電 사용량
            """)
    static let plainExchange = Vocabulary(
        words: "feedin bezug",
        stems: """
            purchas inject inyec injet einspeis eingespeist netzbezug strombezug preliev prelevat
            immiss immess soutir teruglever 上网 买电 购电 馈电 売電 買電
            """)
    static let plainSource = Vocabulary(
        words: "wind hydro genset gas chp bhkw",
        stems: """
            diesel gasoil electrogen elettrogen aggregaat eolic eolien biogas windkraft windturb
            windpark windmolen hydroel hidroel hydropower
            """)
    static let plainPlan = Vocabulary(
        words: "planned soll p50 p90",
        stems: """
            target theoret theoriq teoric expect forecast predict estim budget simulat modeled
            modelled projected prognos erwart geplant vorhersage previs prevu esperad stimat
            verwacht voorspel geschat 理论 预测 予測
            """)
    static let heat = Vocabulary(
        words: "heat warme waerme chaleur calor", stems: "thermi thermal termic")

    // MARK: What rules a column out

    static let consumption = Vocabulary(
        words: "load loads used use demand self own last lasten carga cargas carico carichi",
        stems: "heater 消耗 负载", including: plainConsumption)
    /// Places where energy is used.
    static let premises = Vocabulary(
        words: "home house household vehicle ev wallbox haus casa hogar maison huis")
    static let exchange = Vocabulary(
        words: """
            feed fed sold sell sale sales bought buy returned delivered received excess
            surplus vendida venduta vendue ceduta achat vente compra venta oddana pobrana pobor
            """,
        stems: """
            import export bezug bezogen uberschuss exceden ecceden vertid comprad acquist levering
            geleverd afname overschot
            """, including: plainExchange)
    static let grid = Vocabulary(
        words: "grid mains utility net red rede rete reseau siec", stems: "netz 电网")
    static let battery = Vocabulary(
        words: "charge charged charging bess soc accu akku",
        stems: "batter bateri discharg powerwall storage speicher ladung geladen descarga 电池 充电 放电")
    static let otherSource = Vocabulary(
        words: "dg generator generador gerador generatore gen fuel groupe",
        stems: "wind hydro hidro", including: plainSource)
    static let plan = Vocabulary(
        words: """
            plan goal ideal potential possible lost loss losses meta ziel doel cible but
            average avg mean typical reference previous prior attesa atteso
            """,
        stems: """
            anticipat guarante baseline curtail planung soll vorjahr verlust attendu objecti
            objetivo obiettivo perdid perte begroot streef 计划 目标 目標 neighb benchmark
            """, including: plainPlan)
    static let relative = Vocabulary(
        words: "ghi poa",
        stems: "radia insolat strahlung irraggia rayonnement straling specific spezifisch especific"
    )
    static let power = Vocabulary(
        words: "power pac ppv moc watt watts",
        stems: "leistung potencia potenza puissance vermogen 功率")
    static let noEnergy = Vocabulary(
        words: "id no nr co2 co ratio hours hour efficiency samples count status code pr",
        stems: """
            price cost revenue income saving earning preis kosten erlos precio prix tarif temp volt
            current frequen capacit availab
            """)

    /// Reactive and apparent energy. Whole words, since "creative" contains a Portuguese stem.
    static let reactive = Vocabulary(
        words: """
            varh kvarh mvarh vah kvah reactive reactiva reactivo reattiva reattivo reativa reativo
            """, stems: "blindarbeit blindenerg blindleist blindstrom blindverbr")

    // MARK: Consumption

    static let electricity = Vocabulary(
        words: "elec el power luz", stems: "electri elektri elettri eletric strom stroom")
    /// The other things that utilities bill.
    static let otherCarrier = Vocabulary(
        words: """
            gas gaz oil propane lpg diesel coal steam water wasser eau agua heating cooling gazu
            plyn plynu газ газа
            """,
        stems: """
            erdgas aardgas gasverbr gasbezug heizol fernwarme fernwaerme warmeverbr warmemenge
            warmte wasserverbr waterverbr fjernvarme fjarrvarme fioul kaukolampo ガス使用 ガス量
            가스사용 도시가스 燃气
            """, including: heat)
    static let money = Vocabulary(
        words: """
            cost costs price charges spend betrag montant importe importo bedrag coste cout pris
            prijs prezzo preco cena hinta custo costo
            """,
        stems: "kosten preis precio kostnad стоимост 料金 金額 요금 电费")
    /// Energy that leaves a site.
    static let outflow = Vocabulary(
        words: "received returned surplus excess sold feed feedin oddana oddanie tuotanto vyroba",
        stems: """
            export inject inyec injet einspeis eingespeist immiss immess teruglever teruggeleverd
            uberschuss exceden vertid produksjon invoeding recebid inmatning innmating betaplal
            pretok rucklieferung 売電 上网
            """, including: generation)
    /// Power that is agreed or installed, not drawn.
    static let rating = Vocabulary(stems: "contrat contract souscri capacit install maxim")

    // MARK: Devices

    static let technology = Vocabulary(
        words: "tech fuel resource source fuente fonte filiere",
        stems: "technolog tecnolog energietrager energiequelle")
    static let otherTechnology = Vocabulary(
        words: "coal oil petrol nuclear tidal csp",
        stems: "biomas geotherm wasserkraft hydrauli hidrauli idroel", including: plainSource)
    /// Beside a word for the grid.
    static let connection = Vocabulary(
        words: "on ongrid tied tie gridtied gridtie",
        stems: "connect conect conex conness raccord anschluss gekoppel aansluit")

    // MARK: Others

    /// Energy from the grid.
    static let purchase = Vocabulary(
        words: """
            import imports imported bought delivered achat compra levering pobrana pobor odber uttag
            uttak
            """,
        stems: """
            purchas importad importee bezug bezogen preliev prelevat soutir comprad acquist afname
            买电 购电 買電 offtake vetelez fornecid
            """)
    /// What stands beside the energy on a bill.
    static let bill = Vocabulary(
        words: """
            cost costs bill billed amount charge charges betrag montant importe importo bedrag gas
            water wasser eau agua
            """, stems: "kosten rechnung factur fattur fatura")
    /// Columns whose texts say nothing about the energy.
    static let circumstance = Vocabulary(
        words: "weather wetter meteo tiempo tempo weer version firmware")

    /// After a word for solar: where the energy went.
    static let towards = Vocabulary(words: "to into an zu zum zur ins a al para vers naar verso")
    /// Names of a meter's count.
    static let counter = Vocabulary(
        words: "index indice register lectura leitura lettura releve",
        stems: "reading meterstand tellerstand ablesung")
    /// Names of a counter that starts again each day.
    static let today = Vocabulary(
        words: "daily today day eday etoday heute hoy hoje diaria jour vandaag oggi",
        stems: "tages giornalier journalier dagop 当日")
    /// Words that change nothing about which energy it is.
    private static let neutral = Vocabulary(
        words: """
            value values val wert valor valore valeur waarde quantity amount menge state total
            volume hoeveelheid arbeit wirkarbeit elec
            totals tot totale totaal sum summe gesamt daily day today hourly hour weekly monthly
            month year yearly annual this date interval period lifetime cumulative counter odometer
            delta first actual measured metered meter metering real reelle reale ist active activa
            attiva ativa ac dc output out inverter inverters inversor onduleur omvormer system plant
            site station device power electric electrical electricity strom in of the per de del da
            do di du la en dia jour giorno dag tag diaria zahlerstand zaehlerstand wechselrichter
            em na das dos le el il im am der des van het for
            """, stems: "energ electrici elektri 电量 電力量")
    static let harmless = [neutral, counter, solar, generation]
}

extension String {
    /// In lower case, with plain letters and digits: `Geração m²` gives `geracao m2`.
    var withoutAccents: String {
        let scalars = lowercased().decomposedStringWithCompatibilityMapping.unicodeScalars
        return String(scalars.filter { $0.properties.generalCategory != .nonspacingMark })
    }
}
