// SPDX-License-Identifier: Apache-2.0
#include "inbound/probe/charset.h"

#include <ctype.h>
#include <string.h>

#include "base/text/bom.h"

enum { LABEL_MAX = 24 };

// Only character sets of the web are listed, so a target cannot load arbitrary iconv modules. As in
// browsers, some labels stand for a superset. Labels are in lower case, without punctuation.
static const struct {
    const char *name, *labels;
} charsets[] = {
    {"CP1252", " windows1252 cp1252 iso88591 latin1 usascii ascii "},
    {"CP1250", " windows1250 cp1250 "},
    {"CP1251", " windows1251 cp1251 "},
    {"CP1253", " windows1253 cp1253 "},
    {"CP1254", " windows1254 cp1254 iso88599 latin5 "},
    {"CP1255", " windows1255 cp1255 "},
    {"CP1256", " windows1256 cp1256 "},
    {"CP1257", " windows1257 cp1257 "},
    {"CP1258", " windows1258 cp1258 "},
    {"CP874", " windows874 cp874 tis620 iso885911 "},
    {"CP866", " ibm866 cp866 "},
    {"ISO-8859-2", " iso88592 latin2 "},
    {"ISO-8859-3", " iso88593 latin3 "},
    {"ISO-8859-4", " iso88594 latin4 "},
    {"ISO-8859-5", " iso88595 "},
    {"ISO-8859-6", " iso88596 "},
    {"ISO-8859-7", " iso88597 "},
    {"ISO-8859-8", " iso88598 iso88598i "},
    {"ISO-8859-10", " iso885910 latin6 "},
    {"ISO-8859-13", " iso885913 "},
    {"ISO-8859-14", " iso885914 "},
    {"ISO-8859-15", " iso885915 latin9 "},
    {"ISO-8859-16", " iso885916 "},
    {"KOI8-R", " koi8r koi8 "},
    {"KOI8-U", " koi8u "},
    {"MACINTOSH", " macintosh xmacroman "},
    {"GB18030", " gb18030 gbk xgbk gb2312 cp936 "},
    {"BIG5-HKSCS", " big5 big5hkscs "},
    {"CP932", " shiftjis sjis xsjis windows31j ms932 cp932 "},
    {"EUC-JP", " eucjp xeucjp "},
    {"ISO-2022-JP", " iso2022jp "},
    {"CP949", " euckr ksc56011987 windows949 cp949 "},
    {"UTF-16LE", " utf16 utf16le unicode "},
    {"UTF-16BE", " utf16be "},
};

static const char *by_label(const char *value)
{
    char label[LABEL_MAX + 2] = " ";
    size_t n = 1;

    for (; n < LABEL_MAX && !strchr("\"'; \t\r\n/>,", *value); value++)
        if (isalnum((unsigned char)*value))
            label[n++] = (char)tolower((unsigned char)*value);
    label[n] = ' ';
    for (size_t i = 0; i < sizeof charsets / sizeof *charsets; i++)
        if (strstr(charsets[i].labels, label))
            return charsets[i].name;
    return NULL;
}

// Returns where the value of name=value begins, or NULL if the text or tag has none.
static const char *parameter(const char *text, const char *name)
{
    const char *at = strcasestr(text, name);

    if (!at || at > strchrnul(text, '>'))
        return NULL;
    at += strlen(name);
    at += strspn(at, " \t");
    return *at == '=' ? at + strspn(at, "= \t\"'") : NULL;
}

const char *wf_charset_detect(const char *content_type, struct wf_bytes prefix)
{
    char text[WF_CHARSET_PREFIX + 1] = "";

    if (prefix.len > 0)
        memcpy(text, prefix.data, prefix.len < WF_CHARSET_PREFIX ? prefix.len : WF_CHARSET_PREFIX);
    if (wf_bom_utf16(prefix) || wf_bom_skip(prefix).len < prefix.len)
        return wf_bom_utf16(prefix);
    const char *value = parameter(content_type, "charset");
    if (!value && strncmp(text, "<?xml", 5) == 0)
        value = parameter(text, "encoding");
    for (const char *tag = strcasestr(text, "<meta"); tag && !value;
         tag = strcasestr(tag + 1, "<meta"))
        value = parameter(tag, "charset");
    return value ? by_label(value) : NULL;
}
