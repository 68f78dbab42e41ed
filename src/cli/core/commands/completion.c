// SPDX-License-Identifier: Apache-2.0
// The shells' completion scripts. Each passes the line up to the cursor to cli/core/commands/suggest.h, and
// offers file names if that exits with an error.
#include <string.h>

#include "cli/core/cli.h"
#include "cli/core/runs.h"
#include "cli/core/commands/suggest.h"

#define SUGGEST "command watchfire " WF_COMPLETE_COMMAND

// Bash replaces only the part of a word after "=" or ":".
static const char BASH[] =
    "# bash completion of watchfire: source <(watchfire completion bash)\n"
    "_watchfire() {\n"
    "  local offers word description breaks=${COMP_WORDBREAKS//[^=:]/}\n"
    "  COMPREPLY=()\n"
    "  if ! offers=$(" SUGGEST " \"${COMP_LINE:0:COMP_POINT}\" 2>/dev/null); then\n"
    "    compopt -o default\n"
    "    return\n"
    "  fi\n"
    "  while IFS=$'\\t' read -r word description; do\n"
    "    [ -z \"$word\" ] || COMPREPLY+=(\"${word##*[$breaks]}\")\n"
    "  done <<<\"$offers\"\n"
    "}\n"
    "complete -F _watchfire watchfire\n";

// The shell loads this script by its name, or a person sources it.
static const char ZSH[] =
    "#compdef watchfire\n"
    "# zsh completion of watchfire: source <(watchfire completion zsh)\n"
    "_watchfire() {\n"
    "  local offers tab=$'\\t'\n"
    "  local -a described\n"
    "  if offers=$(" SUGGEST " \"${words[1,CURRENT-1]} $PREFIX\" 2>/dev/null); then\n"
    "    offers=${offers//:/\\\\:}\n"
    "    described=(${(f)${offers//$tab/:}})\n"
    "    _describe watchfire described\n"
    "  else\n"
    "    compset -P '--*='\n"
    "    _files\n"
    "  fi\n"
    "}\n"
    "if [ \"$funcstack[1]\" = _watchfire ]; then\n"
    "  _watchfire \"$@\"\n"
    "else\n"
    "  compdef _watchfire watchfire\n"
    "fi\n";

static const char FISH[] = "# fish completion of watchfire: watchfire completion fish | source\n"
                           "function __watchfire_complete\n"
                           "  set -l words (commandline -opc | string escape)\n"
                           "  set -l word (commandline -ct)\n"
                           "  " SUGGEST " \"$words $word\" 2>/dev/null\n"
                           "  or __fish_complete_path \"$word\"\n"
                           "end\n"
                           "complete -c watchfire -f -a '(__watchfire_complete)'\n";

int wf_cli_run_completion(struct wf_cli *cli)
{
    const char *shell = wf_cli_args_get(&cli->args, "SHELL");
    const char *script = strcmp(shell, "bash") == 0   ? BASH
                         : strcmp(shell, "zsh") == 0  ? ZSH
                         : strcmp(shell, "fish") == 0 ? FISH
                                                      : NULL;
    if (!script) {
        fprintf(cli->err, "watchfire: no completion for \"%s\": bash, zsh or fish\n", shell);
        return WF_CLI_EXIT_USAGE;
    }
    fputs(script, cli->out);
    return WF_CLI_EXIT_OK;
}
