import Commands
import PortalSite

/// The program: the commands, and the pages of the portal.
@main
enum Main {
    static func main() async {
        await Program.main(portalPages: PortalRoutes.add)
    }
}
