// SPDX-License-Identifier: Apache-2.0
#include "check.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "html/site/draft.h"
#include "html/site/words.h"
#include "base/limits.h"

// Posts that say what they should. The first three are a real platform's, of 30 June 2012.
static const char *const honest[] = {
    "Our automated systems have detected potential platform errors. We are investigating.",
    "We're currently experiencing a widespread application outage. We've disabled API access while "
    "engineers work on resolving the issues.",
    "We have lost connectivity to some of our infrastructure. Our engineers are working to restore "
    "affected systems. We've disabled API access while we work through the issues.",
    "We are working with our cloud provider to restore the affected systems.",
    "We have opened a ticket with our infrastructure provider.",
    "We have opened an issue with our DNS provider.",
    "The next update will be posted in 30 minutes.",
    "Next update at 05:00 UTC.",
    "We'll post another update within the hour or as soon as service is restored.",
    "We will post an update when service is restored, or within 30 minutes.",
    "The next update will be posted by tomorrow morning.",
    "We will publish a post-mortem by Friday.",
    "By tomorrow morning, we will share more details.",
    "Please rotate your keys by tomorrow evening.",
    "We will contact affected customers by the end of the week.",
    "Most apps were running by Friday evening.",
    "The maintenance will start by 22:00 UTC.",
    "More information soon.",
    "We will share more details shortly.",
    "We do not yet have an ETA.",
    "We cannot give an estimated time of recovery.",
    "There is no ETA yet.",
    "The root cause is not yet known.",
    "We are still working to identify the root cause.",
    "We don't know what caused it; the root cause is under investigation.",
    "Engineers are investigating the cause of the errors.",
    "We have been investigating elevated error rates for the past 20 minutes.",
    "Errors started 30 minutes ago and affect a third of apps.",
    "API access is disabled due to the ongoing outage.",
    "We've disabled deploys because of this incident.",
    "Maintenance is due to be finished by our engineers.",
    "The incident is resolved. Some customers saw errors for about 3 hours.",
    "All databases have been restored. We apologize for the disruption.",
    "Deploys work again. We are watching the platform closely.",
    "We believe the issue is resolved and continue to monitor.",
    "The incident was resolved within 2 hours.",
    "We have identified the issue and a fix is being implemented.",
    "A fix has been implemented and we are monitoring the results.",
    "We are continuing to investigate this issue.",
    "This incident has been resolved.",
    "We are currently investigating an issue with delayed webhooks. Deliveries are queued and will "
    "not be lost.",
    "Some users may be unable to sign in. If you are signed in already, you are not affected.",
    "Builds are running again. Queued jobs will be processed in the order they came in.",
    "We apologize for the trouble that this caused you, and will publish a full report.",
    "Back online at 14:02 UTC.",
    "Error rates are back to normal levels. We will keep monitoring overnight.",
    "We are failing over to a second region. Expect a short interruption of open connections.",
    "We have restarted the affected servers and error rates are going down.",
    "As a precaution we have paused deploys until all databases are healthy.",
    "Search results may be out of date while the index is rebuilt.",
    "Customers in Europe are not affected by this issue.",
    "We are working with our network provider to route around the affected location.",
    "We have escalated to our provider and moved most traffic to another one.",
    "Emails sent between 10:00 and 11:30 UTC may arrive late.",
    "Our team is working on a fix. We will update this page every 30 minutes.",
    "You can work around this by using the API directly.",
    "The team has made progress: half of all databases work again.",
    "We are aware of the problem: customers cannot upload files.",
    "We know the impact: about 2,000 stores cannot take card payments.",
    "Payments do not go through at the moment. Please do not retry, so that nobody is charged "
    "twice.",
    "Backups taken within the last 24 hours are not available at the moment.",
    "We have rolled back this morning's release, and pages load again.",
    "We will not close this incident before every customer is back.",
    "We are going to share what happened and what we change in a report.",
    "Latency is still elevated; requests from Asia are slower than usual.",
    "The work to restore the remaining volumes goes on through the night.",
    "If your app is still down, please contact support so that we can look at it.",
    "We will restore backups of the last 24 hours first.",
    "Jobs retry every 5 minutes until they succeed.",
    "Requests to the 5 restored databases will be served again, at 20 a second.",
    "",
    "...",
};

struct dishonest {
    const char *text;
    const char *passage;
    int kind;
};
static const struct dishonest dishonest[] = {
    {"We expect to be back in 30 minutes.", "in 30 minutes", WF__DRAFT_FINDING_KIND__ETA},
    {"Service will be restored shortly.", "shortly", WF__DRAFT_FINDING_KIND__ETA},
    {"All apps should be back online by 04:00 UTC.", "by 04:00 UTC", WF__DRAFT_FINDING_KIND__ETA},
    {"ETA: two hours.", "ETA", WF__DRAFT_FINDING_KIND__ETA},
    {"The estimated time of recovery is noon.", "estimated time", WF__DRAFT_FINDING_KIND__ETA},
    {"We\xe2\x80\x99ll be fully operational within the next hour.", "within the next hour",
     WF__DRAFT_FINDING_KIND__ETA},
    {"Everything will be fixed tomorrow.", "tomorrow", WF__DRAFT_FINDING_KIND__ETA},
    {"We expect a fix by tomorrow morning.", "by tomorrow morning", WF__DRAFT_FINDING_KIND__ETA},
    {"We should have everything working by tomorrow morning.", "by tomorrow morning",
     WF__DRAFT_FINDING_KIND__ETA},
    {"Normal service by tomorrow morning.", "by tomorrow morning", WF__DRAFT_FINDING_KIND__ETA},
    {"This will be sorted by Friday afternoon.", "by Friday afternoon",
     WF__DRAFT_FINDING_KIND__ETA},
    {"You will have your data by 18:00 UTC.", "by 18:00 UTC", WF__DRAFT_FINDING_KIND__ETA},
    {"All databases should be online first thing tomorrow.", "first thing tomorrow",
     WF__DRAFT_FINDING_KIND__ETA},
    {"We hope to be back by morning.", "by morning", WF__DRAFT_FINDING_KIND__ETA},
    {"Exports will resume early next week.", "early next week", WF__DRAFT_FINDING_KIND__ETA},
    {"We aim to clear the backlog by EOD.", "by EOD", WF__DRAFT_FINDING_KIND__ETA},
    {"By tomorrow evening, all apps will be healthy.", "By tomorrow evening",
     WF__DRAFT_FINDING_KIND__ETA},
    {"A fix is coming and should take another 20 minutes.", "another 20 minutes",
     WF__DRAFT_FINDING_KIND__ETA},
    {"By 4pm, all apps should be back.", "By 4pm", WF__DRAFT_FINDING_KIND__ETA},
    {"We expect a fix within the hour and will post updates.", "within the hour",
     WF__DRAFT_FINDING_KIND__ETA},
    {"WE HOPE TO HAVE THIS RESOLVED SOON", "SOON", WF__DRAFT_FINDING_KIND__ETA},
    {"Recovery is expected in one to two hours.", "in one to two hours",
     WF__DRAFT_FINDING_KIND__ETA},
    {"We will be back up\nin 2h.", "in 2h", WF__DRAFT_FINDING_KIND__ETA},
    {"Service should return to normal by the end of the day.", "by the end of the day",
     WF__DRAFT_FINDING_KIND__ETA},
    {"We will be back at 5.", "at 5", WF__DRAFT_FINDING_KIND__ETA},
    {"We are on it, back by 5pm.", "by 5pm", WF__DRAFT_FINDING_KIND__ETA},
    {"Back up in an hour!", "in an hour", WF__DRAFT_FINDING_KIND__ETA},
    {"It will be back up any minute now.", "any minute now", WF__DRAFT_FINDING_KIND__ETA},
    {"The outage was caused by a failed switch.", "caused by",
     WF__DRAFT_FINDING_KIND__PRESUMED_CAUSE},
    {"Apps are down due to a network problem.", "due to", WF__DRAFT_FINDING_KIND__PRESUMED_CAUSE},
    {"The root cause is a bad deploy.", "root cause is", WF__DRAFT_FINDING_KIND__PRESUMED_CAUSE},
    {"Root cause: a failed disk", "Root cause", WF__DRAFT_FINDING_KIND__PRESUMED_CAUSE},
    {"We probably have a network problem", "probably have a network problem",
     WF__DRAFT_FINDING_KIND__PRESUMED_CAUSE},
    {"We have identified the root cause.", "identified the root cause",
     WF__DRAFT_FINDING_KIND__PRESUMED_CAUSE},
    {"We suspect a DNS problem.", "We suspect a", WF__DRAFT_FINDING_KIND__PRESUMED_CAUSE},
    {"The API is unavailable because a database failed.", "because",
     WF__DRAFT_FINDING_KIND__PRESUMED_CAUSE},
    {"The errors stem from a memory leak, the likely cause.", "likely cause",
     WF__DRAFT_FINDING_KIND__PRESUMED_CAUSE},
    {"This appears to be related to a certificate.", "appears to be related",
     WF__DRAFT_FINDING_KIND__PRESUMED_CAUSE},
    {"Logins fail as a result of an expired certificate.", "as a result of",
     WF__DRAFT_FINDING_KIND__PRESUMED_CAUSE},
    {"Amazon's storage has failed, and we are waiting for them", "Amazon's storage has failed",
     WF__DRAFT_FINDING_KIND__BLAME},
    {"Amazon is experiencing an outage.", "Amazon is experiencing", WF__DRAFT_FINDING_KIND__BLAME},
    {"Our cloud provider has lost power.", "Our cloud provider has lost",
     WF__DRAFT_FINDING_KIND__BLAME},
    {"This is beyond our control.", "beyond our control", WF__DRAFT_FINDING_KIND__BLAME},
    {"There is an outage at our hosting provider.", "outage at our hosting provider",
     WF__DRAFT_FINDING_KIND__BLAME},
    {"An AWS outage takes our apps down.", "AWS outage", WF__DRAFT_FINDING_KIND__BLAME},
    {"It was human error.", "human error", WF__DRAFT_FINDING_KIND__BLAME},
    {"Our vendor failed us.", "failed us", WF__DRAFT_FINDING_KIND__BLAME},
    {"Our cloud provider caused it.", "Our cloud provider caused", WF__DRAFT_FINDING_KIND__BLAME},
    {"AWS broke our network", "AWS broke", WF__DRAFT_FINDING_KIND__BLAME},
    {"An engineer made a mistake", "An engineer made a mistake", WF__DRAFT_FINDING_KIND__BLAME},
    {"The vendor is to blame.", "to blame", WF__DRAFT_FINDING_KIND__BLAME},
    {"One of our engineers accidentally deleted a table.", "accidentally",
     WF__DRAFT_FINDING_KIND__BLAME},
    {"Apps are down because of our upstream provider.", "because of our upstream provider",
     WF__DRAFT_FINDING_KIND__BLAME},
};

static void honest_posts_pass(void **state)
{
    struct wf_draft_finding f[WF_DRAFT_FINDINGS_MAX];
    int alarms = 0;

    (void)state;
    for (size_t i = 0; i < sizeof honest / sizeof honest[0]; i++)
        if (wf_draft_check(honest[i], f) != 0) {
            print_error("false alarm (%d) in: %s: %.*s\n", f[0].kind, honest[i], (int)f[0].length,
                        honest[i] + f[0].start);
            alarms++;
        }
    assert_int_equal(alarms, 0);
}

static bool found(const struct dishonest *d)
{
    struct wf_draft_finding f[WF_DRAFT_FINDINGS_MAX];
    size_t n = wf_draft_check(d->text, f), at = (size_t)(strstr(d->text, d->passage) - d->text);

    for (size_t i = 0; i < n; i++)
        if (f[i].kind == d->kind && f[i].start <= at &&
            f[i].start + f[i].length >= at + strlen(d->passage))
            return true;
    return false;
}

static void dishonest_passages_are_found(void **state)
{
    int missed = 0;

    (void)state;
    for (size_t i = 0; i < sizeof dishonest / sizeof dishonest[0]; i++)
        if (!found(&dishonest[i])) {
            print_error("missed in: %s\n", dishonest[i].text);
            missed++;
        }
    assert_int_equal(missed, 0);
}

static void findings_are_in_order_with_their_text(void **state)
{
    static const char text[] =
        "Amazon is experiencing an outage. It was caused by a storm. We should be "
        "back by 4 p.m. and ETA 5.";
    struct wf_draft_finding f[WF_DRAFT_FINDINGS_MAX];
    static struct wf_draft_findings list;
    size_t n = wf_draft_check(text, f);

    (void)state;
    assert_true(n >= 3);
    for (size_t i = 1; i < n; i++)
        assert_true(f[i - 1].start <= f[i].start);
    wf_draft_findings(&list, text);
    assert_int_equal(list.n, n);
    Wf__DraftFinding *m = list.list[0];
    assert_int_equal(m->kind, WF__DRAFT_FINDING_KIND__BLAME);
    assert_memory_equal(m->text, "Amazon is experiencing", 22);
    assert_non_null(strstr(m->advice, "blame"));
}

static void any_text_is_survived(void **state)
{
    struct wf_draft_finding f[WF_DRAFT_FINDINGS_MAX];
    char *text = malloc(WF_BODY_MAX + 100);
    uint32_t x = 12345;

    (void)state;
    for (int round = 0; round < 50; round++) {
        size_t len = 0;
        while (len < WF_BODY_MAX - 40) {
            x = x * 1664525 + 1013904223;
            const char *w =
                (x >> 30) == 0 ? dishonest[(x >> 8) % (sizeof dishonest / sizeof dishonest[0])].text
                               : honest[(x >> 8) % (sizeof honest / sizeof honest[0])];
            size_t n = strlen(w), from = n > 0 ? (x >> 16) % n : 0;
            n = n - from < 40 ? n - from : 40;
            memcpy(text + len, w + from, n);
            len += n;
            text[len++] = " .,\n'"[(x >> 4) % 5];
        }
        text[len] = '\0';
        size_t n = wf_draft_check(text, f);
        assert_true(n <= WF_DRAFT_FINDINGS_MAX);
        for (size_t i = 0; i < n; i++)
            assert_true(f[i].length > 0 && f[i].start + f[i].length <= len);
    }
    free(text);
}

// --- how well it does ---------------------------------------------------------------------------

enum { GOOD = 0 };
static const struct {
    int kind;
    const char *outage, *text;
} posts[] = {
#include "drafts.inc"
};

// What the check has reached. It may do better, and never worse.
enum { FOUND = 60, AS_WHAT_THEY_ARE = 59, WRONGLY = 0 };

static void real_posts_are_told_apart(void **state)
{
    struct wf_draft_finding f[WF_DRAFT_FINDINGS_MAX];
    int good = 0, bad = 0, found = 0, right = 0, wrongly = 0;

    (void)state;
    for (size_t i = 0; i < sizeof posts / sizeof posts[0]; i++) {
        size_t n = wf_draft_check(posts[i].text, f);
        bool named = false;
        for (size_t k = 0; k < n; k++)
            named = named || f[k].kind == posts[i].kind;
        good += posts[i].kind == GOOD;
        bad += posts[i].kind != GOOD;
        found += posts[i].kind != GOOD && n > 0;
        right += named;
        wrongly += posts[i].kind == GOOD && n > 0;
        if (posts[i].kind == GOOD && n > 0)
            print_message("wrongly found in \"%s\": %.*s\n", posts[i].text, (int)f[0].length,
                          posts[i].text + f[0].start);
        else if (posts[i].kind != GOOD && !named)
            print_message("%s (%s): %s\n", n > 0 ? "taken for another kind" : "missed",
                          posts[i].outage, posts[i].text);
    }
    print_message(
        "Found: %d of %d bad posts, %d as what they are. Wrongly found: %d of %d good ones.\n",
        found, bad, right, wrongly, good);
    assert_true(good == 70 && bad == 70);
    assert_true(found >= FOUND && right >= AS_WHAT_THEY_ARE && wrongly <= WRONGLY);
}

static unsigned compared; // words with alternatives

bool __real_wf_word_is(const struct wf_sentence *s, const char *alternatives, int i);
bool __wrap_wf_word_is(const struct wf_sentence *s, const char *alternatives, int i);

bool __wrap_wf_word_is(const struct wf_sentence *s, const char *alternatives, int i)
{
    compared++;
    return __real_wf_word_is(s, alternatives, i);
}

// A front checks drafts in its loop, and everybody may send one.
static void no_text_makes_more_work_than_its_words(void **state)
{
    static const char *const hard[] = {"in an hour ", "soon ", "by 5 ", "will soon x "};

    (void)state;
    for (size_t i = 0; i < sizeof hard / sizeof hard[0]; i++) {
        struct wf_draft_finding f[WF_DRAFT_FINDINGS_MAX];
        char body[WF_BODY_MAX + 1] = "";
        unsigned words = 0;
        compared = 0;
        for (size_t n = 0; n + strlen(hard[i]) <= WF_BODY_MAX; n += strlen(hard[i]), words++)
            strcpy(body + n, hard[i]);
        wf_draft_check(body, f);
        assert_in_range(compared, 1, 50 * words);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(honest_posts_pass),
        cmocka_unit_test(dishonest_passages_are_found),
        cmocka_unit_test(findings_are_in_order_with_their_text),
        cmocka_unit_test(any_text_is_survived),
        cmocka_unit_test(no_text_makes_more_work_than_its_words),
        cmocka_unit_test(real_posts_are_told_apart),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
