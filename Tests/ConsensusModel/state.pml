/* The state of the model. Sets of keys and of views are bit masks.
 *
 * An instance defines KEYS, EPOCHS and VIEWS (per epoch), and the sets LIARS and LOSERS.
 * The including file defines MEMBERS(e), LEADER(e, v), HOLDS(n, e, v, s) and SKIPPED(n).
 * Throughout, n is a node, e an epoch, v a view, s a statement, and b and p are blocks.
 */

#ifndef WIDTH
#define WIDTH 2    /* blocks per view */
#endif
#ifndef VIEW_SET
#define VIEW_SET byte
#endif

#define BIT(i) (1 << (i))
#define HAS(set, i) (((set) >> (i)) & 1)
#define COUNT(set) (HAS(set, 0) + HAS(set, 1) + HAS(set, 2) + HAS(set, 3) + HAS(set, 4))
#define MAX(x, y) ((x) > (y) -> (x) : (y))
#define BETWEEN(low, high) (BIT(high) - BIT((low) + 1))

/* A key whose disk is lost continues as another node, which has never voted. */
#define NODES (2 * KEYS)
#define KEY(n) ((n) % KEYS)
#define RUNS(n) (!HAS(LOSERS, KEY(n)) || isLost == ((n) >= KEYS))
#define IS_HONEST_NODE(n) (!HAS(LIARS, KEY(n)) && ((n) < KEYS || HAS(LOSERS, KEY(n))))
bool isLost;

/* Proposals are numbered in the order of their views. Block 0 is the genesis block. */
#define BLOCKS (EPOCHS * VIEWS * WIDTH + 1)
#define BLOCK(e, v, k) (((e) * VIEWS + (v) - 1) * WIDTH + (k) + 1)
#define EPOCH_OF(b) (((b) - 1) / WIDTH / VIEWS)
#define VIEW_OF(b) (((b) - 1) / WIDTH % VIEWS + 1)
#define VARIANT(b) (((b) - 1) % WIDTH)
byte parent[BLOCKS];
byte content[BLOCKS];      /* b itself, or the boundary that b repeats; 0 until it is proposed */
bool isBoundary[BLOCKS];
byte base[EPOCHS + 1];     /* the block that an epoch starts on */
byte tip;                  /* the highest block with a finalization */

/* The statements of one view, and their three kinds. */
#define NULLIFY 0
#define NOTARIZE(k) (1 + (k))
#define FINALIZE(k) (1 + WIDTH + (k))
#define STATEMENTS (1 + 2 * WIDTH)
#define KIND(s) (((s) + WIDTH - 1) / WIDTH)
#define NULLIFIED 0
#define NOTARIZED 1
#define FINALIZED 2

/* The network: every vote ever sent, and every certificate that can be made of them. */
#define SLOT(e, v, s) (((e) * VIEWS + (v) - 1) * STATEMENTS + (s))
#define SENT(e, v, s) sent[SLOT(e, v, s)]
#define CERTIFIED(e, s) certified[(e) * STATEMENTS + (s)]
#define EXISTS(e, v, s) HAS(CERTIFIED(e, s), v)
byte sent[EPOCHS * VIEWS * STATEMENTS];
VIEW_SET certified[EPOCHS * STATEMENTS];
VIEW_SET ended[EPOCHS];    /* the views with any certificate */

/* A node: its position, and the views of its votes in this epoch, by kind. */
#define MEMORY(n, kind) memory[(n) * 3 + (kind)]
#define DISK(n, kind) disk[(n) * 3 + (kind)]
#define VOTED(n, kind, v) HAS(MEMORY(n, kind), v)
byte epoch[NODES];
byte view[NODES] = 1;
VIEW_SET memory[NODES * 3];
VIEW_SET disk[NODES * 3];

/* D5. `proven` is the highest view that the surviving disks showed at the time of the loss. */
#define SILENT 99
byte signsAbove[NODES];
byte proven[EPOCHS] = 1;

/* Scratch variables, which hold no value from one step to the next. */
hidden int i, j, upper, lower;

/* Reports once that the search reached a situation, so that an empty search cannot pass. */
#define WITNESS(name, condition) \
    if \
    :: (condition) -> c_code { { static int seen; if (!seen) puts("witness: " name); seen = 1; } } \
    :: else \
    fi
