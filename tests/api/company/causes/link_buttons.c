// SPDX-License-Identifier: Apache-2.0
// Fills in the forms about an outage on a link's page, as a browser would.
#include <string.h>

#include "../stage.h"
#include "causes.h"

// Returns the value of the page's last field with that name, or NULL.
static const char *field_of(const char *page, const char *name)
{
    const char *before = SCRATCH("name=\"%s\" value=\"", name);
    const char *at = page ? g_strrstr(page, before) : NULL;

    return at ? SCRATCH("%.*s", (int)strcspn(at + strlen(before), "\""), at + strlen(before))
              : NULL;
}

// Returns the form that has the button.
static const char *form_of(const char *link, const char *query, const char *word)
{
    const char *page = request_page("GET", SCRATCH("%s?%s", link, query), "");
    const char *form = page ? strstr(page, SCRATCH("name=\"do\" value=\"%s\"", word)) : NULL;

    return form ? SCRATCH("%.*s", (int)(strstr(form, "</form>") - form), form) : NULL;
}

// Returns the words of "The alerts of api, db and web ...", then NULL. The caller frees them.
static GStrv services_in(const char *result)
{
    const char *sentence = result ? strstr(result, "The alerts of ") : NULL;

    return g_strsplit_set(sentence ? SCRATCH("%.*s", (int)strcspn(sentence, "."), sentence) : "",
                          " ,", 0);
}

bool tap_to_name_cause(const char *user, const char *link)
{
    const char *form = form_of(link, "cause", "hold"), *cause = field_of(form, "behind"), *id;

    if (!cause)
        return false;
    const char *body = SCRATCH("do=hold&behind=%s", cause);
    for (int i = 0; (id = field_of(form, SCRATCH("s%d", i))); i++)
        if (strstr(form, SCRATCH("checked name=\"s%d\"", i)))
            body = SCRATCH("%s&s%d=%s", body, i, id);
    const char *result = request_page("POST", link, body);
    g_auto(GStrv) words = services_in(result);
    for (char **word = words; *word; word++)
        causes_note_naming(user, cause, *word);
    return *words || (result && strstr(result, "Nothing was put behind"));
}

bool tap_to_release(const char *link)
{
    const char *form = form_of(link, "outage", "release"), *cause = field_of(form, "behind");
    const char *button = field_of(form, "team") ? "team" : "service";

    if (!cause || !field_of(form, button))
        return false;
    g_auto(GStrv) words = services_in(
        request_page("POST", link,
                     SCRATCH("do=release&behind=%s&%s=%s", cause, button, field_of(form, button))));
    for (char **word = words; *word; word++)
        causes_note_release(cause, *word);
    return *words != NULL;
}
