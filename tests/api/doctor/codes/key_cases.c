// SPDX-License-Identifier: Apache-2.0
// Problems of the CA, the encryption key and the backup key.
#include "cases.h"
#include "state/core/streaks.h"
#include "state/members/old_keys.h"

#define OLD_RECORD "{'certificate':'old','fingerprint':'01','sealedKey':'AQEB'}"
#define NEW_RECORD "{'certificate':'new','fingerprint':'02','sealedKey':'AgIC'}"

static void report_certificate(const char *member, const char *fields)
{
    command(member, "caReport", "{'certificate':{'node':'%s','serial':'1',%s}}", member, fields);
}

static void renewal_failing(bool broken)
{
    report_certificate("iad-1", broken ? "'problem':'cannot write node.pem'" : "'problem':''");
}

static void share_ca(void)
{
    command("fra-1", "caReport",
            "{'certificate':{'node':'fra-1','serial':'1','holdsKey':true},"
            "'storage':'CA_STORAGE_CLUSTER','share':" OLD_RECORD "}");
}

static void ca_not_shared(bool broken)
{
    if (broken)
        report_certificate("fra-1", "'holdsKey':true");
    else
        share_ca();
}

static void no_ca_holder(bool broken)
{
    report_certificate("fra-1", TEXT("'holdsKey':%s", json_bool(!broken)));
}

static void all_members_trust(int oldest)
{
    for (unsigned i = 0; i < cluster.node.status.n; i++)
        report_certificate(cluster.node.status.members[i].member.name,
                           TEXT("'issuer':2,'newestTrusted':2,'oldestTrusted':%d", oldest));
}

static void ca_rotation_unfinished(bool broken)
{
    if (broken)
        command("ricardo", "addCa",
                "{'request':{},'added':" NEW_RECORD ",'previous':" OLD_RECORD "}");
    else
        call("ClusterService/DropCa", "{}");
    all_members_trust(broken ? 1 : 2);
}

static void rotate_ca(void)
{
    ca_rotation_unfinished(true);
    ca_rotation_unfinished(false);
}

static void old_ca(bool broken)
{
    cluster.trusted_cas = broken ? 2 : 1;
}

static void old_ca_in_use(bool broken)
{
    if (!broken) {
        pass_time(20 * MINUTE_MS);
        return;
    }
    rotate_ca();
    command("iad-1", "rejections", "{'rejections':[{'streakKind':%d,'count':3}]}",
            WF_STREAK_OLD_CA);
}

static void wrong_encryption_key(bool broken)
{
    cluster.node.status.members[SYD].pager_key = broken ? 2 : 1;
}

static void rotate_encryption_key(void)
{
    const char *first = TEXT("aaaaaaaa%056d", 0), *next = TEXT("bbbbbbbb%056d", 0);
    command("ricardo", "rotateKey", "{}");
    command("fra-1", "keyRotation", "{'rotation':1,'offer':{'id':'%s'}}", next);
    for (unsigned i = 0; i < cluster.node.status.n; i++) {
        struct wf_member_status *m = &cluster.node.status.members[i];
        command(m->member.name, "keyRotation", "{'rotation':1,'receipt':{'id':'%s','first':'%s'}}",
                next, first);
        m->pager_key = 0xbbbbbbbb;
    }
    command("fra-1", "keyRotation", "{'rotation':1,'reencryption':{'last':true}}");
}

static void removed_server_has_keys(bool broken)
{
    if (broken) {
        cluster.node.status.n = cluster.node.gossip.n = STANDBY;
        report_members();
    } else {
        rotate_encryption_key();
        rotate_ca();
    }
}

static void rotation_undone(bool broken)
{
    struct wf_err err;
    if (broken) // as `watchfired restore` does
        assert_int_equal(wf_state_note_undone_rotation(cluster.world->state, WF_OLD_CA, 1, &err),
                         WF_OK);
    else
        rotate_ca();
}

static void recovery_unchecked(bool broken)
{
    const struct wf_member *self = &cluster.node.status.members[FRA].member;
    if (!broken) {
        pass_time(7 * DAY_MS);
        return;
    }
    cluster.node.status.n = cluster.node.gossip.n = 1;
    command("fra-1", "members",
            "{'incarnation':2,'configuration':99,'members':[{'name':'%s','region':'%s',"
            "'address':'%s','role':'MEMBER_ROLE_VOTER'}]}",
            self->name, self->region, self->address);
}

static void add_admin(void)
{
    call("AccessService/GrantRole", "{'name':'eve','kind':'ACTOR_KIND_USER','role':'ROLE_ADMIN'}");
}

static void backup_key_suspended(bool broken)
{
    command(broken ? "eve" : "ricardo", "setBackupKey", "{'backupKey':'%s','sealed':'AQEB'}",
            broken ? "first" : "second");
    if (broken)
        call("AccessService/RevokeCertificate",
             "{'kind':'ACTOR_KIND_USER','name':'eve','reason':'stolen'}");
}

const struct problem_case key_cases[] = {
    CASE(RENEWAL_FAILING, LOW, renewal_failing, "cannot write node.pem", share_ca),
    CASE(CA_NOT_SHARED, ADVICE, ca_not_shared, "need fra-1"),
    CASE(NO_CA_HOLDER, ADVICE, no_ca_holder, "no member holds"),
    CASE(CA_ROTATION_UNFINISHED, ADVICE, ca_rotation_unfinished, "still trusted", share_ca),
    CASE(OLD_CA, ADVICE, old_ca, "more than one CA"),
    CASE(OLD_CA_IN_USE, LOW, old_ca_in_use, "TLS handshakes", share_ca),
    CASE(WRONG_ENCRYPTION_KEY, LOW, wrong_encryption_key, "node syd-1"),
    CASE(REMOVED_SERVER_HAS_KEYS, LOW, removed_server_has_keys, "iad-2", share_ca),
    CASE(ROTATION_UNDONE, LOW, rotation_undone, "CA rotation", share_ca),
    CASE(RECOVERY_UNCHECKED, LOW, recovery_unchecked, "without iad-1, iad-2, syd-1"),
    CASE(BACKUP_KEY_SUSPENDED, LOW, backup_key_suspended, "revoked credential", add_admin),
    {0},
};
