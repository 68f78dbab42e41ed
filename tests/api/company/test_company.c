// SPDX-License-Identifier: Apache-2.0
// Plays the days of random companies, and checks the guarantees of docs/start/guarantees.md.
// `test_api_company --help` lists the options.
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "base/telemetry/log.h"
#include "generator.h"
#include "player.h"
#include "shrinker.h"

#ifdef __SANITIZE_ADDRESS__
enum { FIXED_SEEDS = 5 };
#elif defined(__SANITIZE_THREAD__)
enum { FIXED_SEEDS = 3 };
#else
enum { FIXED_SEEDS = 25 };
#endif

static struct {
    int seed, count, seconds;
    const char *only, *story;
    gboolean survey, verbose, unshrunk;
} options = {.only = ""};

static const GOptionEntry entries[] = {
    {"seed", 0, 0, G_OPTION_ARG_INT, &options.seed, "Begin with this seed", "N"},
    {"count", 0, 0, G_OPTION_ARG_INT, &options.count, "Play so many seeds", "N"},
    {"seconds", 0, 0, G_OPTION_ARG_INT, &options.seconds, "Play fresh seeds for so long", "N"},
    {"only", 0, 0, G_OPTION_ARG_STRING, &options.only,
     "Report only one guarantee, or one kind of violation", "A|B|C|KIND"},
    {"survey", 0, 0, G_OPTION_ARG_NONE, &options.survey,
     "Go on after a violation, and list the seeds for each kind", NULL},
    {"story", 0, 0, G_OPTION_ARG_FILENAME, &options.story, "Play this file in place of a seed",
     "FILE"},
    {"unshrunk", 0, 0, G_OPTION_ARG_NONE, &options.unshrunk, "Do not shrink a failing story", NULL},
    {"verbose", 0, 0, G_OPTION_ARG_NONE, &options.verbose,
     "Show the messages and alerts of a failing story", NULL},
    {0}};

static bool violates(const GPtrArray *story, const void *kind)
{
    g_autoptr(GPtrArray) violations = play_story(story, kind, false);

    return first_like(violations, kind) != NULL;
}

static void report(GPtrArray *story, const char *kind)
{
    g_autoptr(GPtrArray) shrunk =
        options.unshrunk ? g_ptr_array_ref(story) : shrink_story(story, violates, kind);
    g_autoptr(GPtrArray) violations = play_story(shrunk, kind, options.verbose);

    for (guint i = 0; i < shrunk->len && !options.verbose; i++)
        printf("    %s\n", (char *)shrunk->pdata[i]);
    printf("%s: %s\n", kind, first_like(violations, kind)->text);
}

static void add_to_survey(GTree *survey, const GPtrArray *violations, int seed)
{
    for (guint i = 0; i < violations->len; i++) {
        const struct violation *v = violations->pdata[i];
        if (!g_str_has_prefix(v->kind, options.only))
            continue;
        if (!g_tree_lookup(survey, v->kind))
            g_tree_insert(survey, (void *)v->kind, g_array_new(FALSE, FALSE, sizeof seed));
        g_array_append_val(g_tree_lookup(survey, v->kind), seed);
    }
}

static gboolean print_kind(void *kind, void *list, void *unused)
{
    const GArray *seeds = list;

    (void)unused;
    printf("%-32s %4u seeds:", (char *)kind, seeds->len);
    for (guint i = 0; i < MIN(seeds->len, 8); i++)
        printf(" %d", g_array_index(seeds, int, i));
    printf("\n");
    return FALSE;
}

// A generator whose calls are always refused would test nothing.
static bool all_methods_were_accepted(void)
{
    GHashTableIter methods;
    void *method, *accepted;
    bool all = true;

    g_hash_table_iter_init(&methods, played_methods());
    while (g_hash_table_iter_next(&methods, &method, &accepted))
        if (!accepted) {
            printf("every call of %s was refused: fix the generator\n", (char *)method);
            all = false;
        }
    return all;
}

static int compare_kinds(const void *a, const void *b, void *unused)
{
    (void)unused;
    return g_strcmp0(a, b);
}

static bool play_seeds(const char *program)
{
    g_autoptr(GTree) survey =
        g_tree_new_full(compare_kinds, NULL, NULL, (GDestroyNotify)g_array_unref);
    int64_t ends = g_get_monotonic_time() + options.seconds * G_TIME_SPAN_SECOND;
    int played = 0;

    printf("seeds from %d\n", options.seed);
    for (; options.seconds > 0 ? g_get_monotonic_time() < ends : played < options.count; played++) {
        int seed = options.seed + played;
        g_autoptr(GPtrArray) story = generate_story((unsigned)seed);
        g_autoptr(GPtrArray) violations =
            play_story(story, options.survey ? NULL : options.only, false);
        const struct violation *v = first_like(violations, options.only);
        if (v && !options.survey) {
            printf("seed %d violates %s: %s\nShrunk from %u commands:\n", seed, v->kind, v->text,
                   story->len);
            report(story, v->kind);
            printf("To replay: %s --seed %d --only %s --verbose\n", program, seed, v->kind);
            return false;
        }
        add_to_survey(survey, violations, seed);
    }
    g_tree_foreach(survey, print_kind, NULL);
    printf("played %d seeds\n", played);
    return g_tree_nnodes(survey) == 0 && (played < 50 || all_methods_were_accepted());
}

static bool play_file(void)
{
    g_autofree char *text = NULL;
    g_autoptr(GError) error = NULL;

    if (!g_file_get_contents(options.story, &text, NULL, &error)) {
        (void)fprintf(stderr, "%s\n", error->message);
        return false;
    }
    g_autoptr(GPtrArray) story = story_from_text(text);
    g_autoptr(GPtrArray) violations = play_story(story, NULL, options.verbose);
    for (guint i = 0; i < violations->len; i++) {
        const struct violation *v = violations->pdata[i];
        printf("%s: %s\n", v->kind, v->text);
    }
    return !first_like(violations, options.only);
}

int main(int argc, char **argv)
{
    g_autoptr(GOptionContext) context = g_option_context_new(NULL);
    g_autoptr(GError) error = NULL;

    g_option_context_add_main_entries(context, entries, NULL);
    if (!g_option_context_parse(context, &argc, &argv, &error) || argc > 1) {
        (void)fprintf(stderr, "%s: see --help\n", error ? error->message : "too many arguments");
        return 2;
    }
    (void)setvbuf(stdout, NULL, _IOLBF, 0);
    wf_log_set_level(WF_LOG_NOTHING);
    if (options.count == 0)
        options.count = options.seed != 0 ? 1 : FIXED_SEEDS;
    if (options.seed == 0)
        options.seed = options.seconds > 0 ? g_random_int_range(1000, G_MAXINT32 / 2) : 1;
    return (options.story ? play_file() : play_seeds(argv[0])) ? 0 : 1;
}
