// SPDX-License-Identifier: Apache-2.0
// terraform-provider-watchfire, which OpenTofu or Terraform starts as a plugin.
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "config/terraform/reference.h"
#include "config/terraform/server.h"

static int print_reference(const char *page)
{
    g_autofree char *name = g_strconcat("terraform-", page, NULL);
    if (wf_tf_print_reference(name))
        return fflush(stdout) != 0 || ferror(stdout);
    fputs("Usage: terraform-provider-watchfire --reference resources|data-sources\n", stderr);
    return EXIT_FAILURE;
}

int main(int argc, char **argv)
{
    const char *client_pem = getenv("PLUGIN_CLIENT_CERT");
    if (argc == 2 && strcmp(argv[1], "--version") == 0)
        return puts("terraform-provider-watchfire " WF_VERSION) < 0;
    if (argc >= 2 && strcmp(argv[1], "--reference") == 0)
        return print_reference(argc == 3 ? argv[2] : "");
    if (!getenv("TF_PLUGIN_MAGIC_COOKIE") || !client_pem) {
        fputs("This is a plugin, which OpenTofu or Terraform starts with TLS enabled.\n"
              "To install it, see docs/guides/terraform.md.\n",
              stderr);
        return EXIT_FAILURE;
    }
    signal(SIGPIPE, SIG_IGN);
    signal(SIGINT, SIG_IGN); // after Ctrl-C, Terraform waits for running changes and records them
    json_set_alloc_funcs(g_malloc, g_free); // ends the process rather than losing part of a value
    json_object_seed(0);

    const struct wf_schema_source source = wf_schema_embedded();
    struct wf_schema *schema;
    struct wf_err err;
    int rc = wf_schema_new(&source, &schema, &err);
    if (rc == WF_OK) {
        static struct wf_tf_provider provider;
        provider.catalog = wf_tf_catalog_new(schema);
        rc = wf_tf_serve(&provider, client_pem, &err);
    }
    if (rc != WF_OK)
        fprintf(stderr, "terraform-provider-watchfire: %s\n", err.msg);
    _exit(rc == WF_OK ? EXIT_SUCCESS : EXIT_FAILURE);
}
