"""The portal in Chromium, for tests that walk through it as people do."""


import playwright.sync_api
from axe_playwright_python.sync_playwright import Axe

from harness.portal_client import PortalNetwork
from harness.processes import PATIENCE
from harness.settings import CHROMIUM, WAITING


def reloaded(page):
    """The text of a page after loading it again; empty if the page was just refreshing itself."""
    try:
        page.reload()
        return " ".join(page.inner_text("main").split())
    except playwright.sync_api.Error as error:
        if not any(cause in error.message for cause in ("Not attached", "interrupted", "ERR_ABORTED")):
            raise
        return ""


class PortalWalk(PortalNetwork):
    """A browser beside the network."""

    trial_because = "readings with fixed dates"

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.driver = playwright.sync_api.sync_playwright().start()
        cls.browser = cls.driver.chromium.launch(
            executable_path=CHROMIUM, args=["--no-sandbox"])

    @classmethod
    def tearDownClass(cls):
        cls.browser.close()
        cls.driver.stop()
        super().tearDownClass()

    def look(self, page):
        """Nothing is wider than the window, and everybody can use it."""
        width = page.evaluate("document.documentElement.scrollWidth - innerWidth")
        self.assertLessEqual(width, 0, page.url)
        twice = page.evaluate("""[...document.querySelectorAll("[id]")].map(one => one.id)
            .filter((id, at, all) => all.indexOf(id) !== at)""")
        self.assertEqual(twice, [], page.url)
        if self.has_script:
            found = Axe().run(page).response["violations"]
            serious = [one["id"] for one in found if one["impact"] in ("serious", "critical")]
            self.assertEqual(serious, [], page.url)

    def menu(self, page, entry):
        """Clicks an entry of the sidebar, which phones fold."""
        if not page.locator(".side nav").is_visible():
            page.click(".side .fold summary")
        link = page.locator(".side nav").locator("a, button").get_by_text(entry, exact=True)
        link.wait_for(state="attached")
        if not link.is_visible():
            page.click(".side .more summary")
        link.click()

    def log_out(self, page):
        page.get_by_role("button", name="Log out").click()

    def fill(self, form, **values):
        for name, value in values.items():
            field = form.locator(f"[name={name}]")
            if field.evaluate("field => field.tagName") == "SELECT":
                field.select_option(value)
            else:
                field.fill(value)

    def small_and_large(self):
        """A phone without scripts, and a desk with them: the page, and a mark for names."""
        for mark, width, has_script in (("s", 390, False), ("l", 1280, True)):
            self.has_script = has_script
            context = self.browser.new_context(
                viewport={"width": width, "height": 800}, java_script_enabled=has_script, extra_http_headers=WAITING)
            self.addCleanup(context.close)
            page = context.new_page()
            page.set_default_timeout(1_000 * PATIENCE)
            yield mark, page
