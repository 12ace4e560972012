// OpenSSL 3 deprecates the hash functions whose context is on the stack. Their replacements allocate
// for each hash, which costs more than hashing a node of a Merkle tree.
#define OPENSSL_API_COMPAT 10101

#include <openssl/hmac.h>
#include <openssl/md5.h>
#include <openssl/sha.h>
#include <openssl/x509v3.h>
