// SPDX-License-Identifier: Apache-2.0
#include "domain/wording/email_addresses.h"

#include <strings.h>

#include "base/text/unescape.h"
#include "domain/wording/filter_chars.h"
#include "domain/wording/sensitive_names.h"

enum { DOMAIN_MAX = 253 };

// Local parts that name a program or a role, besides wf_system_accounts.
static const char programs[] =
    "rabbit ejabberd emqx couchdb vernemq riak deploy ec2-user centos debian core jenkins ansible "
    "noreply no-reply postmaster mailer-daemon";
// Last labels of systemd's units, private networks, files and versions.
static const char other_endings[] =
    "service socket timer mount automount target slice scope path swap device "
    "local localdomain localhost internal intranet intra private lan corp home svc cluster consul "
    "arpa prod production staging "
    "png jpg jpeg gif svg webp js json yaml yml conf log txt gz tgz jar war";
// Before a country's code, these belong to the suffix: "co.uk".
static const char second_levels[] = "co com org net ac edu gov ne or";
// Domains of machines, their accounts and SSH's algorithms.
static const char *const machine_domains[] = {"amazonaws.com", "gserviceaccount.com", "azure.com",
                                              "windows.net",   "openssh.com",         "libssh.org"};
// First labels of public mail services that have a domain in many countries, and the domains of others.
static const char public_brands[] =
    "gmail googlemail outlook hotmail live msn yahoo ymail aol icloud proton protonmail gmx yandex "
    "fastmail zoho zohomail tuta tutanota";
static const char public_domains[] =
    "me.com mac.com pm.me hey.com mail.com duck.com mailbox.org posteo.de web.de t-online.de "
    "freenet.de orange.fr free.fr laposte.net libero.it seznam.cz email.cz centrum.cz wp.pl o2.pl "
    "onet.pl mail.ru ukr.net qq.com foxmail.com 163.com 126.com sina.com naver.com daum.net "
    "rediffmail.com uol.com.br comcast.net verizon.net att.net btinternet.com";

// Returns the length of the letter or digit at s, or 0. Scripts without spaces between words do not
// count, because an address would swallow its sentence.
static size_t letter_length(const char *s)
{
    enum { LATIN = 0xc3, HEBREW = 0xd7 };
    const unsigned char *u = (const unsigned char *)s;

    return is_alnum(*s) ? 1 : u[0] >= LATIN && u[0] <= HEBREW && (u[1] & 0xc0) == 0x80 ? 2 : 0;
}

static size_t start_of_local_part(const char *text, size_t at)
{
    size_t from = at;
    char ignored;

    while (from > 0) {
        if (is_name_character(text[from - 1]) || is_one_of(text[from - 1], "+'"))
            from--;
        else if (from > 1 && letter_length(text + from - 2) == 2)
            from -= 2;
        else
            break;
    }
    if (from > 0 && is_one_of(text[from - 1], "%\\")) // the rest of "%20" or "\n"
        from += wf_unescape_byte(text + from - 1, &ignored) - 1;
    while (from < at && is_one_of(text[from], ".-+'"))
        from++;
    return from;
}

static size_t domain_length(const char *s)
{
    size_t n = 0;

    for (size_t step; (step = letter_length(s + n)); n += step)
        while (s[n + step] == '-' || (s[n + step] == '.' && letter_length(s + n + step + 1)))
            step++;
    while (n > 0 && s[n - 1] == '-')
        n--;
    return n;
}

// "1.2.3-rc.final" and "v2.0.x", but not "163.com".
static bool is_version(const char *domain)
{
    const char *s = domain + (*domain == 'v');
    size_t digits = strspn(s, DIGITS);

    return digits > 0 && s[digits] == '.' && isdigit((unsigned char)s[digits + 1]);
}

// "db-1.example.org", but not "o2.co.uk".
static bool is_numbered_host(const char *domain)
{
    const char *dot = strchr(domain, '.'), *next = dot ? strchr(dot + 1, '.') : NULL;

    return next && isdigit((unsigned char)dot[-1]) && !isdigit((unsigned char)*domain) &&
           !is_among(dot + 1, (size_t)(next - dot - 1), second_levels);
}

// cut: the text was shortened in the domain, or right after it.
static bool is_mail_domain(const char *domain, bool cut)
{
    const char *last = strrchr(domain, '.');

    if ((last && wf_word_among(last + 1, other_endings)) || is_version(domain) ||
        is_numbered_host(domain))
        return false;
    for (size_t i = 0; i < sizeof machine_domains / sizeof *machine_domains; i++)
        if (wf_domain_is_within(domain, machine_domains[i]))
            return false;
    if (cut && !strpbrk(domain, DIGITS))
        return true;
    return last && strlen(last + 1) >= 2 &&
           (!strpbrk(last, DIGITS) || strncasecmp(last, ".xn--", strlen(".xn--")) == 0);
}

// True if a port or a path follows the host: "backup@nas.example.org:/srv".
static bool has_port_or_path(const char *rest)
{
    enum { PORT_DIGITS = 5 };

    if (*rest != ':')
        return false;
    size_t n = strcspn(++rest, BLANKS QUOTES ",;)]@"), digits = strspn(rest, DIGITS);
    if (digits == 3 && n == 3 && (strncmp(rest, "45", 2) == 0 || strncmp(rest, "55", 2) == 0))
        return false; // a mail server's refusal: "ada@example.org:550 unknown user"
    return memchr(rest, '/', n) || memmem(rest, n, ".git", strlen(".git")) ||
           (digits >= 2 && digits <= PORT_DIGITS && !is_alnum(rest[digits]));
}

static bool is_email_address(const char *text, struct wf_found_address f)
{
    char domain[DOMAIN_MAX + 1];
    size_t n = f.to - f.at - 1;

    if (f.from >= f.at || n == 0 || n > DOMAIN_MAX ||
        is_among(text + f.from, f.at - f.from, wf_system_accounts) ||
        is_among(text + f.from, f.at - f.from, programs) || has_port_or_path(text + f.to))
        return false;
    *(char *)mempcpy(domain, text + f.at + 1, n) = '\0';
    return is_mail_domain(domain, is_cut_here(text + f.to));
}

bool wf_next_email_address(const char *text, struct wf_found_address *found)
{
    for (const char *p = text + found->to; (p = strchr(p, '@')); p++) {
        size_t at = (size_t)(p - text);
        *found = (struct wf_found_address){start_of_local_part(text, at), at,
                                           at + 1 + domain_length(p + 1)};
        if (is_email_address(text, *found))
            return true;
    }
    return false;
}

bool wf_is_public_mail_domain(const char *domain)
{
    return is_among(domain, strcspn(domain, "."), public_brands) ||
           wf_word_among(domain, public_domains) > 0;
}

bool wf_domain_is_within(const char *domain, const char *parent)
{
    size_t n = strlen(domain), length = strlen(parent);

    return n >= length && strcasecmp(domain + n - length, parent) == 0 &&
           (n == length || domain[n - length - 1] == '.');
}
