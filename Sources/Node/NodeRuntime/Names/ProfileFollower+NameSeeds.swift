import Consensus
import Foundation
import Logging
import Peering
import Primitives

extension ProfileFollower {
    /// Sends the seeds to all members whenever one connects or a seed is new, and after each pause
    /// in case a message was lost.
    func spreadNameSeeds() async {
        await withDiscardingTaskGroup { group in
            group.addTask {
                repeat {
                    seeds.announce()
                } while (try? await Task.sleep(for: .milliseconds(pauseMilliseconds))) != nil
            }
            for await _ in seeds.news { await sendNameSeeds() }
        }
    }

    private func sendNameSeeds() async {
        do {
            let message: Data = NameSeeds.message(try await seeds.all())
            for peer in peering.peers where audience.mayAsk(peer) {
                peering.send(PeerMessage.profileAnswer(message).bytes, to: peer.key, lane: .bulk)
            }
        } catch {
            guard !Task.isCancelled else { return }
            logger.warning("name seeds not shared", metadata: ["reason": "\(error)"])
        }
    }
}
