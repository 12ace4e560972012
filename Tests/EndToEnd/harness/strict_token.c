// A PKCS#11 module in front of SoftHSM, with the habits of Yubico's: it shows no key before the login, knows
// Ed25519 only by its name, and gives a private key a label of its own.
#include <dlfcn.h>
#include <p11-kit-1/p11-kit/pkcs11.h>

static CK_FUNCTION_LIST inner, outer;

static CK_RV find_after_login(CK_SESSION_HANDLE session, CK_OBJECT_HANDLE *found, CK_ULONG most, CK_ULONG *count) {
    CK_SESSION_INFO info;
    inner.C_GetSessionInfo(session, &info);
    CK_RV status = inner.C_FindObjects(session, found, most, count);
    if (info.state == CKS_RO_PUBLIC_SESSION || info.state == CKS_RW_PUBLIC_SESSION) *count = 0;
    return status;
}

static CK_RV make_pair(CK_SESSION_HANDLE session, CK_MECHANISM *mechanism, CK_ATTRIBUTE *open, CK_ULONG open_count,
                       CK_ATTRIBUTE *secret, CK_ULONG secret_count, CK_OBJECT_HANDLE *public_key,
                       CK_OBJECT_HANDLE *private_key) {
    const char printable_string = 0x13;
    for (CK_ATTRIBUTE *one = open; one < open + open_count; one++) {
        if (one->type == CKA_EC_PARAMS && *(char *)one->pValue != printable_string) return CKR_CURVE_NOT_SUPPORTED;
    }
    CK_RV status =
        inner.C_GenerateKeyPair(session, mechanism, open, open_count, secret, secret_count, public_key, private_key);
    CK_ATTRIBUTE label = {CKA_LABEL, "private", 7};
    return status == CKR_OK ? inner.C_SetAttributeValue(session, *private_key, &label, 1) : status;
}

CK_RV C_GetFunctionList(CK_FUNCTION_LIST **functions) {
    void *softhsm = dlopen("/usr/lib/softhsm/libsofthsm2.so", RTLD_LAZY);
    CK_RV status = ((CK_C_GetFunctionList)dlsym(softhsm, __func__))(functions);
    inner = **functions;
    outer = inner;
    outer.C_FindObjects = find_after_login;
    outer.C_GenerateKeyPair = make_pair;
    *functions = &outer;
    return status;
}
