import Markup

/// What can be changed of a device, by form.
struct DeviceForms {
    let path: String
    let isMetered: Bool
    let values: FormValues
    let problems: [String: String]

    var html: HTML {
        """
        <div class="grid">
        <section class="w6"><h2>Change it</h2>
        \(form("change", "Change it", changes))</section>
        <section class="w6">\(isMetered ? meter : .empty)
        <details><summary>Close it permanently</summary>
        <p>Later readings will be refused.</p>
        \(form("close", "Close it", [
            day("end", "The first day out of service; empty: now.")
        ]))</details>
        </section></div>

        """
    }

    private var meter: HTML {
        """
        <h2>A new meter</h2>
        <p class="note">Its counter restarts.</p>
        \(form("meter", "It is in place", [
            field("meter", "Serial number", hint: "Only a hash of it is published.")
        ]))
        """
    }

    private var changes: [HTML.FormField] {
        [
            field("capacity", "Size in kW", hint: "Empty: stays as it is."),
            field("deviceDescription", "Kind", choice(DevicesPage.kinds)),
            field("offTaker", "Who uses its energy", choice(DevicesPage.users)),
            day("effective", "The day it takes effect; empty: now."),
        ]
    }

    private func form(_ what: String, _ button: HTML, _ fields: [HTML.FormField]) -> HTML {
        HTML.form(path, button, HTML.hidden("do", what) + values.html(fields, problems))
    }

    private func choice(_ names: [String]) -> HTML.FormField.Control {
        .choice([("", "stays as it is")] + names.map { ($0, $0) })
    }

    private func day(_ name: String, _ hint: HTML) -> HTML.FormField {
        field(name, "From", .input("date"), hint: hint)
    }

    private func field(
        _ name: String, _ label: HTML, _ control: HTML.FormField.Control = .input("text"),
        hint: HTML = .empty
    ) -> HTML.FormField {
        .init(name, label, control, hint: hint, isRequired: name == "meter")
    }
}
