import Foundation
import Primitives

/// The few lines that run on every page: times in the reader's own time zone and how long ago they
/// are, buttons that copy a hash, and one that prints.
///
/// Pages say everything without them. The policy names the script by its hash, so that nothing else
/// runs, and forbids it to make markup from text.
package enum PageScript {
    /// What stands at the end of a page.
    package static let element: HTML = "<script>\(verbatim: text)</script>\n"

    /// The policy's source for it.
    package static let source =
        "'sha256-"
        + Data(Digest.sha256(text.withUTF8Buffer { Array($0) }).bytes).base64EncodedString() + "'"

    /// What a page with it may load and do.
    package static let contentSecurityPolicy = [
        "default-src 'none'", "script-src \(source)", "style-src 'self'", "img-src 'self' data:",
        "form-action 'self'", "base-uri 'none'", "frame-ancestors 'none'",
        "require-trusted-types-for 'script'", "trusted-types 'none'",
    ].joined(separator: "; ")

    private static let text: StaticString = """

        "use strict";
        const two = (number) => String(number).padStart(2, "0");
        for (const time of document.querySelectorAll("time[datetime*=T]")) {
          const moment = new Date(time.dateTime);
          const minutes = -moment.getTimezoneOffset();
          if (!minutes) continue;
          const there = new Date(moment.getTime() + minutes * 60000).toISOString();
          const [hours, rest] = [Math.floor(Math.abs(minutes) / 60), Math.abs(minutes) % 60];
          const zone = "UTC" + (minutes < 0 ? "−" : "+") + two(hours) + ":" + two(rest);
          const language = document.documentElement.lang;
          const day = language.startsWith("en") ? there.slice(0, 10)
            : moment.toLocaleDateString(language, { dateStyle: "medium" }) + ",";
          const local = day + " " + there.slice(11, 19) + " " + zone;
          time.title = local;
          if (time.className) continue;
          if (time.closest(".timeline, .facts")) {
            const shown = document.createElement("span");
            shown.className = "local";
            shown.textContent = " (" + local + ")";
            time.after(shown);
          }
        }
        const units = [["year", 31536000], ["month", 2592000], ["day", 86400], ["hour", 3600],
          ["minute", 60], ["second", 1]];
        const words = new Intl.RelativeTimeFormat(document.documentElement.lang,
          { numeric: "auto" });
        for (const time of document.querySelectorAll("time.ago")) {
          const seconds = (Date.now() - new Date(time.dateTime).getTime()) / 1000;
          const [unit, length] = units.find(([, length]) => Math.abs(seconds) >= length)
            ?? units.at(-1);
          time.title ||= time.dateTime;
          time.textContent = words.format(-Math.trunc(seconds / length), unit);
        }
        for (const code of navigator.clipboard ? document.querySelectorAll("dd>code") : []) {
          const button = document.createElement("button");
          button.type = "button";
          button.className = "copy screen";
          // The word is the style's: a page has the same text with and without a script.
          button.ariaLabel = document.body.dataset.copy;
          button.addEventListener("click", async () => {
            await navigator.clipboard.writeText(code.textContent);
            button.ariaLabel = document.body.dataset.copied;
            setTimeout(() => { button.ariaLabel = document.body.dataset.copy; }, 2000);
          });
          code.after(button);
        }
        for (const button of document.querySelectorAll("button[data-print]")) {
          button.hidden = false;
          button.addEventListener("click", () => print());
        }

        """
}
