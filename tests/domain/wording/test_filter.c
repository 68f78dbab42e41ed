// SPDX-License-Identifier: Apache-2.0
// What the filter hides in text and links, and what it must leave.
#include "domain/wording/filter.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "check.h"
#include "domain/wording/email_addresses.h"
#include "domain/wording/sensitive_names.h"
#include "proto/arena.h"

#define COUNT(list) (sizeof(list) / sizeof *(list))

static struct wf_arena a;
static struct wf_filter filter;

static int begin(void **state)
{
    (void)state;
    wf_arena_init_sure(&a);
    filter = (struct wf_filter){.arena = &a};
    return 0;
}

static int end(void **state)
{
    (void)state;
    wf_arena_free(&a);
    return 0;
}

// labels: "name=value|name=value".
static void learn(const char *details, const char *labels)
{
    Wf__Alert *m = wf_arena_message(&a, &wf__alert__descriptor);
    Wf__Signal *s = m->signal = wf_arena_message(&a, &wf__signal__descriptor);

    m->service = "web";
    s->details = details;
    for (char *rest = wf_arena_text(&a, labels), *pair; (pair = strsep(&rest, "|")) && *pair;) {
        Wf__Label *l = wf_arena_message(&a, &wf__label__descriptor);
        l->name = strsep(&pair, "=");
        l->value = pair;
        s->labels = wf_arena_grow(&a, s->labels, s->n_labels++, l);
    }
    filter = (struct wf_filter){.arena = &a};
    wf_filter_learn_alert(&filter, m);
}

// Each row is a text and its result, or NULL if it stays.
static void expect(const char *(*apply)(const struct wf_filter *, const char *),
                   const char *const (*rows)[2], size_t n)
{
    int wrong = 0;

    for (size_t i = 0; i < n; i++) {
        const char *got = apply(&filter, rows[i][0]), *wanted = rows[i][rows[i][1] != NULL];
        if (strcmp(got, wanted) != 0 && ++wrong)
            print_error("  from: %s\n   got: %s\nwanted: %s\n", rows[i][0], got, wanted);
    }
    assert_int_equal(wrong, 0);
}

static void names_are_read_by_their_words(void **state)
{
    static const char *const sensitive[] = {"api_key",        "apiKey",
                                            "X-Api-Key",      "APIKEY",
                                            "PGPASSWORD",     "clientSecret",
                                            "db.password",    "db_password_prod",
                                            "password_hash",  "AWS_SECRET_ACCESS_KEY",
                                            "AWSAccessKeyId", "session_id",
                                            "JSESSIONID",     "Set-Cookie",
                                            "auth",           "X-Amz-Signature",
                                            "customer_email", "emailAddress",
                                            "user",           "userName",
                                            "user_id",        "phone_number",
                                            "lastName",       "token2",
                                            "e-mail",         "api_key_prod"};
    static const char *const ordinary[] = {
        "keyspace",       "secret_name", "secret_namespace", "secretName", "author",
        "monkey",         "token_type",  "partition_key",    "user_agent", "auth_method",
        "session_count",  "key_vault",   "bypass",           "host",       "password_file",
        "email_provider", "passenger",   "signal",           "",           "dedup_key",
        "auth_service"};

    (void)state;
    for (size_t i = 0; i < COUNT(sensitive); i++)
        if (!wf_name_is_sensitive(sensitive[i]))
            fail_msg("%s is sensitive", sensitive[i]);
    for (size_t i = 0; i < COUNT(ordinary); i++)
        if (wf_name_is_sensitive(ordinary[i]))
            fail_msg("%s is ordinary", ordinary[i]);
}

static void values_after_their_names_are_hidden(void **state)
{
    static const char *const rows[][2] = {
        {"api_key: pear-42\njob: export", "api_key: [hidden]\njob: export"},
        {"password: correct horse battery\njob: x", "password: [hidden]\njob: x"},
        {"password:\n  pear\njob: x", "password:\n  [hidden]\njob: x"},
        {"api_key: \njob: export", NULL},
        {"The password is pear-4711.", "The password is [hidden]."},
        {"password: open sesame", "password: [hidden]"},
        {"API Key: pear, job: x", "API Key: [hidden], job: x"},
        {"- **Password:** pear", "- **Password:** [hidden]"},
        {"host=db password=p,e;a&r user=maria port=5",
         "host=db password=[hidden] user=[hidden] port=5"},
        {"login with token = pear42 failed.", "login with token = [hidden] failed."},
        {"Rejected (accessToken: pear42).", "Rejected (accessToken: [hidden])."},
        {"db: {\"host\":\"a\",\"password\":\"p\\\"e ar\"}",
         "db: {\"host\":\"a\",\"password\":\"[hidden]\"}"},
        {"{\"auth\": {\"a\": [\"}pear\"]}, \"job\": 1}", "{\"auth\": [hidden], \"job\": 1}"},
        {"{\"pin\":4711,\"n\":1}", "{\"pin\":[hidden],\"n\":1}"},
        {"{'url':'https://a/b','token':'pear'}", "{'url':'https://a/b','token':'[hidden]'}"},
        {"\"{\\\"secret\\\":\\\"pear\\\"}\"", "\"{\\\"secret\\\":\\\"[hidden]\\\"}\""},
        {"[{\"name\":\"DB_PASSWORD\",\"value\":\"pear\"}]",
         "[{\"name\":\"DB_PASSWORD\",\"value\":\"[hidden]\"}]"},
        {":password => \"pear\"", ":password => \"[hidden]\""},
        {"<password>a pear</password>", "<password>[hidden]</password>"},
        {"map[api_token:pear job:x]", "map[api_token:[hidden] job:x]"},
        {"dump --password pear --host db", "dump --password [hidden] --host db"},
        {"curl -u ada:pear https://a", "curl -u [hidden] https://a"},
        {"Authorization: Bearer pear", "Authorization: Bearer [hidden]"},
        {"sent -H 'Authorization: Basic cGVhcg==' to a",
         "sent -H 'Authorization: Basic [hidden]' to a"},
        {"{\"Authorization\":\"Token pear\"}", "{\"Authorization\":\"Token [hidden]\"}"},
        {"401 for Bearer pear-42.x", "401 for Bearer [hidden]"},
        {"got Cookie: a=1; b=2\nnext", "got Cookie: [hidden]\nnext"},
        {"Server=db;User Id=app;Password=a pear;Database=x",
         "Server=db;User Id=[hidden];Password=[hidden];Database=x"},
        {"Failed for email: m@shop.example today", "Failed for email: [hidden] today"},
        {"No reply, phone: +1 (555) 123-0100, twice", "No reply, phone: [hidden], twice"},
        {"Order of full_name: Maria Lopez failed", "Order of full_name: [hidden] failed"},
        {"user: Maria Lopez", "user: [hidden]"},
        {"body: a%3D1%26token%3Dpear%26b%3D2", "body: a%3D1%26token%3D[hidden]%26b%3D2"},
        {"got eyJhbGciOiJIUzI1NiJ9.e30.c2ln.", "got [hidden]."},
        {"POST https://hooks.slack.com/services/T000/B000/XXXXXXXX failed",
         "POST https://hooks.slack.com/services/[hidden] failed"},
        {"-----BEGIN PRIVATE KEY-----\nAA\n-----END PRIVATE KEY-----\nx",
         "-----BEGIN PRIVATE KEY-----[hidden]\nx"},
    };

    (void)state;
    expect(wf_filter_text, rows, COUNT(rows));
}

static void credentials_in_addresses_are_hidden(void **state)
{
    static const char *const rows[][2] = {
        {"postgres://app:pear@db/x is down", "postgres://[hidden]@db/x is down"},
        {"postgres://app:p/e@a?r#1@db:5432/x", "postgres://[hidden]@db:5432/x"},
        {"https://app:12/pear@api.example/x", "https://[hidden]@api.example/x"},
        {"amqp://app:12/pear@mq", "amqp://[hidden]@mq"},
        {"smtp://ada@corp.example:pe/ar@mail:25", "smtp://[hidden]@mail:25"},
        {"https://app:p@e?a=r@db.example/x", "https://[hidden]@db.example/x"},
        {"https://Pe4/ar+@git.example/x", "https://[hidden]@git.example/x"},
        {"https://a/?filter[email]=m&user%5Bpassword%5D=p&v=2",
         "https://a/?filter[email]=[hidden]&user%5Bpassword%5D=[hidden]&v=2"},
        {"redis://:pear@cache", "redis://[hidden]@cache"},
        {"https://pear@git.example/a.git", "https://[hidden]@git.example/a.git"},
        {"https://a:b@h/?to=x@y, https://c:d@i", "https://[hidden]@h/?to=x@y, https://[hidden]@i"},
        {"cannot reach postgres://app:pea...", "cannot reach postgres://[hidden]"},
        {"dsn app:p@ss@tcp(db:3306)/x", "dsn app:[hidden]@tcp(db:3306)/x"},
        {"https://a/up?token=pear&v=2 is down", "https://a/up?token=[hidden]&v=2 is down"},
        {"See (https://a/#access_token=pear).", "See (https://a/#access_token=[hidden])."},
        {"GET /up?api%5Fkey=pear&v=2", "GET /up?api%5Fkey=[hidden]&v=2"},
        {"jdbc:sqlserver://db;password=a&b;x=1", "jdbc:sqlserver://db;password=[hidden];x=1"},
        {"https:\\/\\/a:pear@h\\/?x=1\\u0026sig=pear",
         "https:\\/\\/[hidden]@h\\/?x=1\\u0026sig=[hidden]"},
    };

    (void)state;
    expect(wf_filter_text, rows, COUNT(rows));
}

static void ordinary_text_stays(void **state)
{
    static const char *const rows[][2] = {
        {"keyspace=orders secret_name: shop-tls partition_key=7"},
        {"auth: 5xx rate is high"},
        {"auth-api: connection refused, dial auth:8080"},
        {"ALT-4 Auth: Queue is full"},
        {"On call in Auth: Ada\nOn call in Email: Bo"},
        {"user: high latency"},
        {"password-reset: job is late"},
        {"cannot refresh token: connection refused"},
        {"Token: expired. The password is incorrect"},
        {"sessions=12034 max_tokens: 4096 user=45.2% system=3%"},
        {"/etc/passwd: changed, arn:aws:secretsmanager:eu:1:secret:prod/db"},
        {"rabbit@mq-1 node:rabbit@mq-1 mailto:a@b.example getty@tty1.service"},
        {"https://registry:5000/app@sha256:ab app:1.2@sha256:ab https://a:8/@b "
         "ssh://git@git.example/a"},
        {"http://[::1]:80/a@b http://db:9090, https://a.example/x?q=a@b"},
        {"taint{key=\"node.kubernetes.io/unreachable\"} in ASIA-PACIFIC-SOUTHEAST-2"},
        {"The bearer token has expired. 100% of C:\\new"},
    };

    (void)state;
    expect(wf_filter_text, rows, COUNT(rows));
}

static void links_lose_credentials_and_still_work(void **state)
{
    static const char *const rows[][2] = {
        {"https://ada:p/e@r@a.example/up?token=pear", "https://a.example/up"},
        {"https://a/?token=x&v=2&apiKey=y&sig=z", "https://a/?v=2"},
        {"https://b.s3.example/o?X-Amz-Date=1&X-Amz-Credential=A%2Fb&X-Amz-Signature=ab",
         "https://b.s3.example/o?X-Amz-Date=1"},
        {"https://f.example/api?code=0123456789abcdef==&a=1", "https://f.example/api?a=1"},
        {"https://a/?next=https%3A%2F%2Fb%2F%3Ftoken%3Dpear&v=2",
         "https://a/?next=https%3A%2F%2Fb%2F%3Ftoken%3Dhidden&v=2"},
        {"https://g/d/1?orgId=1&auth_token=pear&viewPanel=2", "https://g/d/1?orgId=1&viewPanel=2"},
        {"http://p:9090/"
         "graph?g0.expr=a%7Bkey%3D%22b%22%2Cuser%21%3D%22c%22%2Ctoken%3D~%22d%22%7D+%40+end%28%29&"
         "g0.tab=1"},
        {"https://g/d/1/a?var-keyspace=orders&var-user=All&code=500&from=now-1h"},
        {"https://g/explore?left=%7B%22queries%22:%5B%7B%22key%22:%22Q-1%22%7D%5D%7D"},
        {"https://app.datadoghq.com/logs?query=service%3Aauth%20%40user%3Ax&from_ts=1"},
        {"https://k:5601/app/discover#/?_a=(filters:!((meta:(key:host))),sort:!('@timestamp'))"},
    };

    (void)state;
    expect(wf_filter_link, rows, COUNT(rows));
}

static void learned_values_are_hidden_without_their_names(void **state)
{
    static const char *const rows[][2] = {
        {"hunter22, not hunter2x: hunter2...", "[hidden], not hunter2x: [hidden]..."},
        {"Maria@Shop.example paid; maria%40shop.example", "[hidden] paid; [hidden]"},
        {"bob and bobcat", "[hidden] and bobcat"},
        {"quince-42 and plum-4711 and fig-0815", "[hidden] and [hidden] and [hidden]"},
        {"épear-7", "é[hidden]"},
        {"acme-1 orders on postgres in shop-tls, node.kubernetes.io/unreachable"},
    };

    (void)state;
    learn("Tenant acme-1 map[user:acme-1]\ntoken=%A9pear-7\napiKey: quince-42\ndsn: "
          "mysql://a:plum-4711@db\nauth: {\"a\":\"fig-0815\"}",
          "user_id=acme-1|api_token=hunter22|email=maria@shop.example|user=bob|db_user=orders|"
          "datname=orders|"
          "username=postgres|secret_name=shop-tls|key=node.kubernetes.io/unreachable");
    expect(wf_filter_text, rows, COUNT(rows));
    assert_string_equal(wf_filter_link(&filter, "https://g/?q=maria%40shop.example&v=1"),
                        "https://g/?q=hidden&v=1");
}

static bool is_outsider(void *, const char *address)
{
    return !wf_domain_is_within(strchr(address, '@') + 1, "acme.example") &&
           strcmp(address, "ada@gmail.com") != 0;
}

static void outsiders_addresses_lose_their_local_part(void **state)
{
    static const char *const rows[][2] = {
        {"Reset failed for maria.lopez@shop.example.", "Reset failed for [hidden]@shop.example."},
        {"550 <o'brien+x@shop.co.uk>: full", "550 <[hidden]@shop.co.uk>: full"},
        {"jo@shop.example: mailbox is full", "[hidden]@shop.example: mailbox is full"},
        {"to=jo@163.com,'li@o2.co.uk'", "to=[hidden]@163.com,'[hidden]@o2.co.uk'"},
        {"ada@gmail.com, bo@gmail.com", "ada@gmail.com, [hidden]@gmail.com"},
        {"jo@notacme.example", "[hidden]@notacme.example"},
        {"josé.núñez@café.example", "[hidden]@café.example"},
        {"用户jo@shop.example失败", "用户[hidden]@shop.example失败"},
        {"for%20jo%2Bx%40shop.example", "for%20[hidden]%40shop.example"},
        {"\\u003cjo@shop.example\\u003e", "\\u003c[hidden]@shop.example\\u003e"},
        {"GET /users/jo@shop.example/orders", "GET /users/[hidden]@shop.example/orders"},
        {"for jo@shop.example:550 unknown", "for [hidden]@shop.example:550 unknown"},
        {"mailto:jo@shop.example", "mailto:[hidden]@shop.example"},
        {"Failed for maria.lopez@sho…", "Failed for [hidden]@sho…"},
    };

    (void)state;
    filter.is_outsider = is_outsider;
    expect(wf_filter_text, rows, COUNT(rows));
    assert_string_equal(wf_filter_link(&filter, "https://g/?q=for%20jo%40shop.example&v=1"),
                        "https://g/?q=for%20hidden%40shop.example&v=1");
}

static void own_addresses_and_names_of_machines_stay(void **state)
{
    static const char *const rows[][2] = {
        {"Ada@ACME.example, ups@mail.acme.example, for%20ada%40acme.example"},
        {"rabbit@mq-1 rabbit@mq.vendor.example app@web-3.vendor.example app@10.0.0.7 app@db"},
        {"app@ip-10-0-0-1.ec2.internal app@web.shop.svc.cluster.local app@db.eu.rds.amazonaws.com"},
        {"git@host:repo git@github.com:acme/web.git ci@git.vendor.example:web.git"},
        {"backup@nas.vendor.example:/srv and backup@nas.vendor.example:2222."},
        {"getty@tty1.service postgresql@16-main.service Starting wg-quick@office.service..."},
        {"image@sha256:ab12 image@sha256:ab... ghcr.io/acme/web@sha256:ab12"},
        {"pkg@1.2.3 @acme/pkg@1.0.0-rc.final pkg@v2.1.x pkg@latest actions/checkout@v4 web@2027.1"},
        {"ci@shop-1.iam.gserviceaccount.com aes256-gcm@openssh.com logo@2x.png"},
        {"noreply@vendor.example @ada:matrix.example @all https://blog.example/@jo.lopez a @ b.cd"},
    };

    (void)state;
    filter.is_outsider = is_outsider;
    expect(wf_filter_text, rows, COUNT(rows));
}

static void a_kept_link_stays_whole(void **state)
{
    const char *call = "https://meet.example/j/1?pwd=pear-42";

    (void)state;
    wf_filter_keep(&filter, call);
    wf_filter_learn(&filter, call);
    assert_string_equal(wf_filter_link(&filter, call), call);
    assert_string_equal(
        wf_filter_text(&filter, "Call: https://meet.example/j/1?pwd=pear-42 token=x1"),
        "Call: https://meet.example/j/1?pwd=pear-42 token=[hidden]");
}

#define ONE_OF(list) (list)[(size_t)rand_r(&seed) % COUNT(list)]

// In forms, N stands for the name, and V for the value.
static const char *fill(const char *form, const char *name, const char *value, bool encoded)
{
    const char *text = "";

    for (; *form; form++)
        text = wf_arena_printf(&a, "%s%s", text,
                               *form == 'N'   ? name
                               : *form == 'V' ? value
                                              : (char[]){*form, 0});
    const char *percent = "";
    for (const char *p = text; encoded && *p; p++)
        percent = wf_arena_printf(&a, strchr("=:/@?&\"{} ", *p) ? "%s%%%02X" : "%s%c", percent, *p);
    return encoded ? percent : text;
}

// A secret in any form is hidden, also where it is quoted. The words around it stay.
static void random_secrets_never_pass(void **state)
{
    static const char *const names[] = {"password",     "api_key",      "apiKey",
                                        "X-Auth-Token", "clientSecret", "DB_PASSWD"};
    static const char *const forms[] = {"N=V",
                                        "N: V",
                                        "N = 'V'",
                                        "{\"N\":\"V\"}",
                                        "{\"a\":{\"N\": \"V\",\"b\":1}}",
                                        "{\\\"N\\\":\\\"V\\\"}",
                                        "a=1,N=V,b=2",
                                        "--N V",
                                        "https://h.example/p?a=1&N=V&b=2",
                                        "https://V@h.example/",
                                        "pg://app:V@db/x",
                                        "pg://app:a/b@V@db/x",
                                        "app:V@tcp(db)/x",
                                        "<N>V</N>",
                                        "Authorization: Bearer V",
                                        "map[a:b N:V]"};
    static const char *const gaps[] = {" ", "\n", ". ", " é "};
    static const char letters[] = "abcdefXYZ0123456789-_";

    (void)state;
    for (unsigned round = 0; round < 5000; round++) {
        struct wf_arena_mark start = wf_arena_here(&a);
        unsigned seed = round;
        char value[32] = "q7";
        for (int i = 2, n = 8 + rand_r(&seed) % 20; i < n; i++)
            value[i] = letters[(size_t)rand_r(&seed) % strlen(letters)];
        const char *form = ONE_OF(forms), *name = ONE_OF(names), *gap = ONE_OF(gaps);
        const char *text = wf_arena_printf(&a, "db-1 failed%s%s\nkeyspace: orders", gap,
                                           fill(form, name, value, rand_r(&seed) % 4 == 0));
        filter = (struct wf_filter){.arena = &a};
        const char *out = wf_filter_text(&filter, text);
        wf_filter_learn(&filter, text);
        const char *quoted =
            wf_filter_text(&filter, wf_arena_printf(&a, "Refused %s twice", value));
        if (strstr(out, value + 3) || strstr(out, "q7") || !strstr(out, "db-1 failed") ||
            !strstr(out, "\nkeyspace: orders") ||
            (!strstr(form, "a/b@") && strcmp(quoted, "Refused [hidden] twice") != 0))
            fail_msg("seed %u: %s\nbecomes: %s\nand: %s", round, text, out, quoted);
        wf_arena_back(&a, start);
    }
}

static void errors_of_databases_mail_and_vendors_are_filtered(void **state)
{
    static const char *const rows[][2] = {
        {"Key (email)=(jo.b@mail.example) already exists.",
         "Key (email)=([hidden]) already exists."},
        {"ALTER USER app WITH PASSWORD 'Sq1pass99';", "ALTER USER app WITH PASSWORD '[hidden]';"},
        {"CREATE USER app IDENTIFIED BY 'Idn7pass'", "CREATE USER app IDENTIFIED BY '[hidden]'"},
        {"sshpass -p Ssh12345 ssh -p 2222 db", "sshpass -p [hidden] ssh -p 2222 db"},
        {"550 recipient=jo@mail.example", "550 recipient=[hidden]"},
        {"Incorrect key sk-proj-abcdEFGH1234abcdEFGH1234.", "Incorrect key [hidden]."},
        {"Rejected sk-ant-api03-abcdEFGH1234abcdEFGH1234", "Rejected [hidden]"},
        {"Rejected SG.abcdEFGH1234abcdEFGH12.abcdEFGH1234", "Rejected [hidden]"},
        {"https://a.webhook.office.com/webhookb2/b/IncomingWebhook/0123456789abcdef0123/c fails",
         "https://a.webhook.office.com/webhookb2/b/IncomingWebhook/[hidden] fails"},
        {"routing_key=0123456789abcdef0123456789abcdef", "routing_key=[hidden]"},
        {"routing_key=orders.created is unroutable"},
        {"mysql -u app -pSq1pass99 -h db", "mysql -u app -p[hidden] -h db"},
        {"redis-cli -a Red1spass ping", "redis-cli -a [hidden] ping"},
        {"docker run -p 8080:8080 -privileged web"},
        {"Duplicate entry 'jo@mail.example' for key", "Duplicate entry '[hidden]' for key"},
        {"Rejected wf_abcdEFGH1234abcdEFGH1234abcdEFGH1234abcdEFG", "Rejected [hidden]"},
        {"Rejected wfscim_abcdEFGH1234abcdEFGH1234abcdEFGH1234abcdEFG", "Rejected [hidden]"},
        {"wf_jobs_failed_since_last_start is high"},
        {"npm_config_registry_timeout is not set"},
        {"Post https://pager.example/hooks/grafana/abcdEFGH1234abcdEFGH fails",
         "Post https://pager.example/hooks/grafana/[hidden] fails"},
        {"billing_address=\"12 Main St\" customer_name=Jo",
         "billing_address=\"[hidden]\" customer_name=[hidden]"},
        {"The pod is identified by kubernetes"},
        {"Login with password authentication failed"},
        {"recipient: mailbox is full"},
    };

    (void)state;
    expect(wf_filter_text, rows, COUNT(rows));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(names_are_read_by_their_words),
        cmocka_unit_test_setup_teardown(values_after_their_names_are_hidden, begin, end),
        cmocka_unit_test_setup_teardown(credentials_in_addresses_are_hidden, begin, end),
        cmocka_unit_test_setup_teardown(errors_of_databases_mail_and_vendors_are_filtered, begin,
                                        end),
        cmocka_unit_test_setup_teardown(ordinary_text_stays, begin, end),
        cmocka_unit_test_setup_teardown(links_lose_credentials_and_still_work, begin, end),
        cmocka_unit_test_setup_teardown(learned_values_are_hidden_without_their_names, begin, end),
        cmocka_unit_test_setup_teardown(outsiders_addresses_lose_their_local_part, begin, end),
        cmocka_unit_test_setup_teardown(own_addresses_and_names_of_machines_stay, begin, end),
        cmocka_unit_test_setup_teardown(a_kept_link_stays_whole, begin, end),
        cmocka_unit_test_setup_teardown(random_secrets_never_pass, begin, end),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
