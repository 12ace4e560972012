"""Archives, workbooks and tables as other programs write them, and files that are no tables."""

import io
import zipfile

from harness.running_network import FAILED, REFUSED, RunningNetwork

TABLE = "device,start,end,wh\nroof,2024-01-01,2024-01-02,{}\n"


def sheet(energy):
    rows = [line.split(",") for line in TABLE.format(energy).splitlines()]
    cells = "".join(
        "<row>" + "".join(f'<c t="inlineStr"><is><t>{cell}</t></is></c>' for cell in row) + "</row>" for row in rows
    )
    return f"<worksheet><sheetData>{cells}</sheetData></worksheet>"


class SavedFileTests(RunningNetwork):
    trial_because = "readings with fixed dates"

    def archive(self, name, members, change=lambda data: data):
        data = io.BytesIO()
        with zipfile.ZipFile(data, "w") as archive:
            for member, text in members.items():
                archive.writestr(member, text)
        with open(self.path(name), "wb") as file:
            file.write(change(data.getvalue()))
        return self.path(name)

    def test_a_name_in_an_old_code_page_is_found_in_its_archive(self):
        # 0x84 is ä in code page 437, and no UTF-8.
        path = self.archive(
            "old.zip", {"Z_hler.csv": TABLE.format(1234)}, lambda data: data.replace(b"Z_hler", b"Z\x84hler")
        )
        self.assertEqual(self.json("readings", "preview", path, "--account", "A4")["wattHours"], 1234)

    def workbook(self, first):
        relation = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
        return self.archive(
            "book.xlsx",
            {
                "xl/workbook.xml": f'<workbook xmlns:r="{relation}"><sheets>'
                f'<sheet {first} r:id="a"/>'
                '<sheet name="Actual" r:id="b"/></sheets></workbook>',
                "xl/_rels/workbook.xml.rels": "<Relationships>"
                + "".join(
                    f'<Relationship Id="{name}" Type="{relation}/worksheet" Target="{name}.xml"/>' for name in "ab"
                )
                + "</Relationships>",
                "xl/a.xml": sheet(9000),
                "xl/b.xml": sheet(4000),
            },
        )

    def test_a_choice_among_sheets_is_asked_for_and_kept(self):
        preview = ("readings", "preview", self.workbook('name="Prévision"'), "--account", "A4")
        self.drec(*preview, code=REFUSED, says="Use --sheet Actual.")
        self.drec(*preview, "--sheet", "Actual", "--kind", "history", says=("4 kWh", "--sheet Actual --kind history"))

    def test_the_first_visible_sheet_is_read_and_named(self):
        path = self.workbook('name="Plan" state="veryHidden"')
        preview = self.json("readings", "preview", path, "--account", "A4")
        self.assertEqual((preview["sheet"], preview["wattHours"]), ("Actual", 4000))

    def test_gigabytes_of_zeros_are_refused(self):
        for start, reason in ("", "is not a text file"), (TABLE.format(5) * 2_000, "16 MB without a row"):
            with open(self.write("zeros.csv", start), "r+b") as file:
                file.truncate(3 << 30)
            self.drec("readings", "preview", self.path("zeros.csv"), *self.developer, code=FAILED, says=reason)

    def test_devices_of_several_organisations_do_not_land_in_one_account(self):
        path = self.write(
            "clients.csv",
            "externalId,organizationId,latitude,longitude,countryCode,capacity,commissioningDate\n"
            "one,17,-1.1,36.1,KEN,5,2020-01-01\ntwo,18,-1.2,36.2,KEN,5,2020-01-01\n",
        )
        self.drec(
            "device",
            "import",
            path,
            *self.developer,
            code=REFUSED,
            says=["organizationId is not read", "Its organizationId is 18", "1 registered"],
        )
