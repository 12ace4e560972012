import Localization
import Markup

/// The verifier's markup. The script reveals the parts marked `data-node` unless the page is saved.
extension VerifierPage {
    static var body: HTML {
        let about = tr(
            """
            Type a certificate’s number: your own browser checks where each watt-hour came from, \
            who owned it, and whether it was redeemed. You need not trust anyone, not even this \
            site.
            """
        )
        let withoutScript = tr(
            "<b>This page needs JavaScript to check anything.</b> Without it, run {command}.",
            ["command": HTML.code("drec verify FILE --genesis genesis.json")])
        let saving = tr(
            "The saved file checks proof files offline, against your own copy of the genesis file.")
        return """
            <a class="skip" href="#main">\(tr("Skip to the content"))</a>
            <header data-node hidden><div class="wrap">
            <a class="logo" href="/">\(Icon.logo)D-REC</a>
            <nav aria-label="\(tr("Main", context: "navigation"))">\
            <ul>\(Page.menu(at: "verify"))</ul></nav>
            \(HTML.languageMenu)</div></header>
            <main id="main" class="wrap" tabindex="-1">
            <h1>\(title)</h1>
            <p id="back"></p>
            <p class="lead" id="about">\(about)</p>
            <noscript><p>\(withoutScript)</p></noscript>
            \(inputs)
            <div id="today" aria-live="polite"></div>
            <div id="state" role="status"></div>
            <div id="result"></div>
            </main>
            <footer><div class="wrap">
            <p data-node hidden><a href="\(path)" download="verify.html">\
            \(tr("Save this page"))</a>. \(saving)</p>
            <p>\(tr("A D-REC is 1 kWh of solar energy. Times are UTC."))</p>
            </div></footer>

            """
    }

    private static var inputs: HTML {
        let reason = tr(
            """
            Former authorities’ keys could be used to forge a different history. Cosignatures and \
            an earlier checkpoint guard against that.
            """
        )
        return """
            <section class="inputs" aria-label="\(tr("What to check"))">
            <form id="ask" action="\(path)" method="get" data-node hidden>
            <label for="id">\(tr("Certificate"))</label>
            <input id="id" name="id" type="search" maxlength="200" autocomplete="off"
            spellcheck="false" placeholder="DREC101-2021-42">
            <button class="button primary" type="submit">\(tr("Check"))</button>
            </form>
            <div class="files" id="drop">
            <p>\(tr("Or choose files, or drop them anywhere on this page:"))</p>
            \(fileInput("proof", tr("Proof file, saved statement or report ZIP")))
            \(fileInput("genesis", tr("Genesis file")))
            <details><summary>\(tr("More checks"))</summary>
            <p><label for="witnesses">\(tr("Minimum number of cosignatures"))</label>
            <input id="witnesses" type="number" min="0" max="50" value="0"></p>
            \(fileInput("checkpoint", tr("A checkpoint seen earlier")))
            \(HTML.note(reason))</details>
            </div>
            </section>
            """
    }

    private static func fileInput(_ id: HTML, _ label: HTML) -> HTML {
        "<p><label for=\"\(id)\">\(label)</label> <input id=\"\(id)\" type=\"file\"></p>"
    }
}
