// SPDX-License-Identifier: Apache-2.0
#include "cli/core/input/editor.h"

#include <stdlib.h>
#include <unistd.h>

#include "cli/core/output/text.h"

const char *wf_cli_editor(const struct wf_cli *cli)
{
    const char *visual = getenv("VISUAL"), *editor = getenv("EDITOR");
    if (!isatty(fileno(cli->out)))
        return NULL;
    return visual && visual[0] ? visual : editor && editor[0] ? editor : NULL;
}

bool wf_cli_edit(const char *editor, const char *path)
{
    WF_SCOPED_BUF(command, 64 * 1024);
    wf_buf_printf(&command, "%s ", editor); // may have arguments
    wf_text_quote(&command, path);
    const char *line = wf_buf_cstr(&command);
    return line && system(line) == 0;
}
