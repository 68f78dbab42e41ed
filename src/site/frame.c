// SPDX-License-Identifier: Apache-2.0
#include "site/frame.h"

#include "base/hash.h"
#include "base/text/base64.h"
#include "pager/logo.h"

// A page may rest 75 seconds in a cache, after a minute on its way to the second home.
enum { OLD_MS = 300000 };

static const char style[] =
    ":root{color-scheme:light dark;--paper:#fff;--wash:#f4f5f6;--line:#dfe2e5;--edge:#838c95;"
    "--ink:#14171a;--ink-2:#535c65;--fire:#bd320a;--fire-fill:#bd320a;--you:#0a57c9;"
    "--you-fill:#0a57c9;--small:.8125rem;--text:.9375rem}"
    "@media(prefers-color-scheme:dark){:root{--paper:#0f1214;--wash:#191d20;--line:#2a3035;"
    "--edge:#6f7982;--ink:#e3e6e8;--ink-2:#9ca6ae;--fire:#ff8a63;--fire-fill:#b53610;"
    "--you:#82b5ff;--you-fill:#2465d6}}"
    "*{box-sizing:border-box}"
    "body{max-width:46rem;margin:0 auto;padding:2rem 1rem 3rem;background:var(--paper);"
    "color:var(--ink);font:var(--text)/1.5 system-ui,-apple-system,\"Segoe UI\",Roboto,sans-serif;"
    "font-variant-numeric:tabular-nums;overflow-wrap:anywhere;-webkit-text-size-adjust:100%}"
    "h1,h2,p,ol,fieldset{margin:0;padding:0;border:0}ol{list-style:none}h1,h2,b,legend{font-weight:"
    "600}"
    "h1{font-size:1.375rem;line-height:1.25;letter-spacing:-.012em}"
    "h2{margin-bottom:.75rem;font-size:1.0625rem}"
    "small,.span,footer{color:var(--ink-2);font-size:var(--small)}"
    "a{color:inherit;text-decoration-color:var(--edge);text-underline-offset:.2em}"
    "a:hover{text-decoration-color:currentColor}"
    ":focus-visible{outline:3px solid var(--you);outline-offset:2px}"
    ".mark{width:1em;height:1em;vertical-align:-.125em;fill:currentColor}"
    "header,.group,.span{display:flex;justify-content:space-between;align-items:baseline;gap:1rem}"
    "header{align-items:center}header img{height:2.5rem;max-width:35vw;object-fit:contain}"
    "header "
    "a:first-child{display:flex;align-items:center;gap:.75rem;font-weight:600;text-decoration:none}"
    ".group small{flex:none;margin-left:auto}"
    "header a+a{flex:none}.group>:last-child{flex:none}p.group{padding:.125rem 0}.flag "
    "p,#old,small{text-wrap:pretty}"
    "main>*,footer{margin-top:2rem}"
    "#old{margin-top:1rem;padding:.75rem 1rem;border:2px dashed var(--fire);border-radius:.375rem;"
    "color:var(--fire);font-weight:600}"
    ".flag{margin-top:1rem;padding:1.5rem 1.5rem 1.5rem 3.5625rem;border-radius:.375rem;"
    "background:var(--wash)}"
    ".flag h2{margin:0;font-size:1.0625rem;line-height:1.35}.flag h2 .mark{margin:0 .94em 0 "
    "-1.94em}"
    ".flag .mark{margin:0 .5em 0 -1.5em}.flag a{text-decoration:none}"
    ".flag a:hover{text-decoration:underline}"
    ".confirmed{background:none;box-shadow:inset 0 0 0 2px var(--fire);color:var(--fire)}"
    ".major{background:var(--fire-fill);color:#fff}.fire{color:var(--fire)}.group h2{margin:0}"
    ".ninety{display:block;width:100%;height:2rem;margin-bottom:1.5rem;stroke:var(--edge);"
    "stroke-width:4;stroke-dasharray:.8 .2}"
    ".ninety path+path{stroke:var(--fire);stroke-width:.8;stroke-dasharray:none}"
    ".by3 .ninety path+path{stroke-width:2.8}.by9 .ninety path+path{stroke-width:8.8}.by0 "
    ".group{padding:.375rem 0}"
    ".many h2{font-size:var(--text)}.many .ninety{height:1.125rem}"
    ".span{margin-top:-1rem}legend{padding:0}"
    ".posts li{display:grid;grid-template-columns:9rem minmax(0,1fr);gap:.25rem 1.5rem;"
    "padding:1rem 0;border-top:1px solid var(--line)}"
    ".posts p{font-size:1.0625rem;white-space:pre-line}.posts small,.posts time span{display:block}"
    "footer{padding-top:1rem;border-top:1px solid var(--line)}footer p+p{margin-top:.25rem}"
    "form>*+*,.plain>*+*{margin-top:1rem}label{display:block}"
    "fieldset{display:grid;grid-template-columns:repeat(auto-fill,minmax(18rem,1fr));gap:0 1rem}"
    "fieldset label{display:flex;align-items:baseline;gap:.25rem;padding:.625rem 0}"
    "fieldset p{grid-column:1/-1}"
    "#to,button{min-height:2.75rem;padding:0 1rem;border:1px solid var(--edge);"
    "border-radius:.375rem;background:none;color:inherit;font:inherit}#to{width:100%;margin-top:."
    "25rem}"
    "button{border:0;background:var(--you-fill);color:#fff;font-weight:600;cursor:pointer}"
    "@media(max-width:47.99rem){:root{--text:1rem;--small:.875rem}body{padding-top:1rem}"
    ".flag{padding:1rem 1rem 1rem 3.0625rem}.posts li{grid-template-columns:minmax(0,1fr)}"
    ".posts div small,.posts time span{display:inline}"
    "div.group{flex-wrap:wrap;row-gap:0}.group h2{flex:1}.group small{order:1;width:100%}"
    "header a,footer a,nav a{padding:.75rem 0}header{margin-bottom:-.75rem}"
    "footer{line-height:1.75rem}}";

// Adds the reader's time to times in UTC. On a live page it says the page's age by the reader's clock,
// confesses when that is too much, and takes a newer page when there is one.
static const char script[] =
    "const d=document,o=d.getElementById('old');"
    "for(const e of d.querySelectorAll('time')){"
    "const w=[e.dateTime,e.dataset.to].filter(t=>t).map(t=>new Date(t));"
    "if(w[0].getTimezoneOffset())e.appendChild(d.createElement('span')).textContent=' ('+"
    "w.map(t=>t.toLocaleString('en-GB',{weekday:t.getDay()==t.getUTCDay()?void 0:'short',"
    "hour:'2-digit',minute:'2-digit'})).join(' to ')+' your time)'}"
    "if(o){const at=o.dataset.at,age=()=>{"
    "const s=Math.max(0,(Date.now()-Date.parse(at))/1e3|0),"
    "w=s<120?s+' s':s<7200?(s/60|0)+' minutes':(s/3600|0)+' hours';"
    "d.getElementById('age').textContent=w+' ago';"
    "if(s>300){o.firstChild.textContent='Not refreshed for '+w;o.hidden=false}};"
    "age();setInterval(age,1e4);"
    "setInterval(()=>fetch(location.href).then(r=>r.ok&&r.text()).then(t=>"
    "t&&!t.includes('data-at=\"'+at)&&location.reload(),()=>0),18e4)}";

static void put_hash(struct wf_buf *out, const char *before, const char *text, size_t len)
{
    uint8_t hash[WF_HASH_SIZE];
    wf_hash_pair(text, len, "", 0, hash);
    wf_buf_printf(out, "%s 'sha256-", before);
    wf_base64_put(out, hash, sizeof hash, true);
    wf_buf_puts(out, "'; ");
}

void wf_frame_policy(struct wf_buf *out)
{
    put_hash(out, "default-src 'none'; style-src", style, sizeof style - 1);
    put_hash(out, "script-src", script, sizeof script - 1);
    wf_buf_puts(out, "img-src 'self'; connect-src 'self'; form-action 'self'; base-uri 'none'; "
                     "frame-ancestors 'none'; require-trusted-types-for 'script'");
}

void wf_frame_mark(const struct wf_pen *p, Wf__StoryLevel level)
{
    static const char *const shapes[] = {"M1 8.6l2-2 3.4 3.4L13 2.6l2 2L6.4 14z",
                                         "M1 1h14v14H1zM3 3v10h10V3z",
                                         "M1 1h14v14H1z",
                                         "M8 0a8 8 0 0 1 0 16A8 8 0 0 1 8 0zv2 12A6 6 0 0 0 8 2z",
                                         "M8 1l8 14H0z",
                                         "M8 0l8 8-8 8-8-8z"};
    wf_put(p, "<svg class=mark viewBox=\"0 0 16 16\" aria-hidden=true><path d=\"%s\"/></svg>",
           shapes[(size_t)level < sizeof shapes / sizeof *shapes ? level : 0]);
}

void wf_frame_time(const struct wf_pen *p, const char *format, wf_unix_ms t)
{
    wf_put(p, "<time datetime=\"%s\">%s UTC</time>", wf_pen_stamp(p, t),
           wf_bulletin_time(p->arena, format, t));
}

void wf_frame_begin(const struct wf_pen *p, const char *title, bool live)
{
    const struct wf_site_facts *f = p->facts;
    wf_put(p,
           "<!doctype html>\n<html lang=en><meta charset=utf-8>"
           "<meta name=viewport content=\"width=device-width,initial-scale=1\">"
           "<title>%s · %s</title><style>",
           title, wf_site_title(f->site));
    wf_buf_puts(p->out, style);
    if (p->preview) {
        wf_put(p, "</style>\n<header><b dir=auto>%s</b></header><main>", wf_site_title(f->site));
        return;
    }
    wf_put(p, "</style><link rel=alternate type=\"application/atom+xml\" href=\"/feed.atom\""
              " title=Updates>\n<header><a href=\"/\" dir=auto>");
    const struct wf_logo_format *logo = wf_logo_format(f->site->logo);
    if (logo)
        wf_put(p, "<img src=\"%s\" alt=\"\">", logo->path);
    wf_put(p, "%s</a> <a href=\"/subscribe\">Get updates</a></header>\n<main>",
           wf_site_title(f->site));
    if (live)
        wf_put(p,
               "<p id=old role=status data-at=\"%s\"%s><span>Not refreshed for %s</span>; "
               "this is the status as of %s UTC.</p>\n",
               wf_pen_stamp(p, f->as_of), f->now - f->as_of > OLD_MS ? "" : " hidden",
               wf_pen_duration(p, f->now - f->as_of),
               wf_bulletin_time(p->arena, "%e %B, %H:%M", f->as_of));
}

void wf_frame_end(const struct wf_pen *p, bool live)
{
    const Wf__Site *site = p->facts->site;
    wf_put(p, "</main>\n");
    if (p->preview)
        return;
    wf_put(p, "<footer><p>Get updates by ");
    if (site->mail_provider[0] != '\0')
        wf_put(p, "<a href=\"/subscribe\">email</a>, ");
    if (site->webhooks)
        wf_put(p, "<a href=\"/subscribe\">webhook</a>, ");
    wf_put(p, "<a href=\"/feed.atom\">Atom</a> or <a href=\"/feed.rss\">RSS</a>. "
              "<a href=\"/history\">History</a></p>");
    if (live)
        wf_put(p, "<p>Updated <span id=age></span></p>");
    wf_put(p, "</footer>\n<script>");
    wf_buf_puts(p->out, script);
    wf_put(p, "</script>\n");
}
