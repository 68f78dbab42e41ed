# SPDX-License-Identifier: Apache-2.0
# Writes watchfire/calls.h, the typed functions of each unary method, from cli_texts.inc and the .proto files.

function snake(name) {
  gsub(/[A-Z]/, "_&", name)
  sub(/^_/, "", name)
  return tolower(name)
}

# Prints a line with the current method's names in place of the @ words.
function put(line) {
  gsub(/@name/, snake(method), line)
  gsub(/@path/, "\"/watchfire.v1." service_of[method] "/" method "\"", line)
  gsub(/@Request/, "Wf__" request_of[method], line)
  gsub(/@Response/, "Wf__" response_of[method], line)
  print line
}

# As in the API reference, the summary of the method's CLI command wins over its comment.
function put_description() {
  printf "\n%s", summary_of[method] != "" ? "/// " summary_of[method] ".\n" : comment_of[method]
}

function put_blocking() {
  put_description()
  put("static inline int wf_@name(struct wf_client *client, const @Request *request,")
  put("    @Response **response, const struct wf_client_call_options *options, struct wf_client_error *err)")
  put("{")
  put("    ProtobufCMessage *answer = NULL;")
  put("    int code = wf_client_call(client, @path,")
  put("        request ? &request->base : NULL, response ? &answer : NULL, options, err);")
  put("    if (response)")
  put("        *response = (@Response *)answer;")
  put("    return code;")
  put("}")
}

function put_asynchronous() {
  put("\ntypedef void (*wf_@name_done)(void *ctx, const @Response *response,")
  put("    const struct wf_client_error *err);")
  put("static inline void wf_@name_adapter(wf_client_callback done, void *ctx,")
  put("    const ProtobufCMessage *response, const struct wf_client_error *err)")
  put("{")
  put("    ((wf_@name_done)done)(ctx, (const @Response *)response, err);")
  put("}")
  put_description()
  put("static inline struct wf_client_request *wf_@name_async(struct wf_client *client,")
  put("    const @Request *request, const struct wf_client_call_options *options,")
  put("    wf_@name_done done, void *ctx)")
  put("{")
  put("    return wf_client_start_typed(client, @path,")
  put("        request ? &request->base : NULL, options, wf_@name_adapter, (wf_client_callback)done, ctx);")
  put("}")
}

function put_next_page() {
  put_description()
  put("static inline bool wf_@name_next(struct wf_client *client, const @Request *request,")
  put("    @Response **page, const struct wf_client_call_options *options, struct wf_client_error *err)")
  put("{")
  put("    ProtobufCMessage *current = page ? (ProtobufCMessage *)*page : NULL;")
  put("    bool more = wf_client_next_page(client, @path,")
  put("        request ? &request->base : NULL, page ? &current : NULL, options, err);")
  put("    if (page)")
  put("        *page = (@Response *)current;")
  put("    return more;")
  put("}")
}

BEGIN {
  print "// SPDX-License-Identifier: Apache-2.0"
  print "// The typed functions of every unary method. Generated from the .proto files. <watchfire.h> has their rules:"
  print "//"
  print "//   wf_METHOD()        waits for the response, which the caller frees: see wf_client_call()"
  print "//   wf_METHOD_async()  returns at once, and also works in callbacks: see wf_client_start_typed()"
  print "//   wf_METHOD_next()   goes through the pages of a list: see wf_client_next_page()"
  print "#ifndef WATCHFIRE_CALLS_H"
  print "#define WATCHFIRE_CALLS_H"
  print ""
  print "#include \"watchfire.h\""
}

FNR == 1 && FILENAME ~ /\.proto$/ {
  header = FILENAME
  sub(/.*\//, "", header)
  sub(/proto$/, "pb-c.h", header)
  print "#include \"watchfire/v1/" header "\""
}

# METHOD("Alerts", "AlertService", "GetAlert", "Show an alert with its responders")
/^METHOD\(/ {
  split(substr($0, 1, length($0) - 2), part, /", "/)
  gsub(/\\"/, "\"", part[4])
  summary_of[part[3]] = part[4]
}

$1 == "service" || $1 == "message" {
  scope = $2
}

$1 == "string" && $2 == "page_token" {
  has_pages[scope] = 1
}

# rpc AddNote(AddNoteRequest) returns (AddNoteResponse);
$1 == "rpc" && !/\(stream / {
  split($0, part, /[() ]+/)
  method = part[3]
  if (method == "" || part[4] == "" || part[6] == "") {
    print FILENAME ":" FNR ": not understood: " $0 > "/dev/stderr"
    exit 1
  }
  methods[++count] = method
  service_of[method] = scope
  request_of[method] = part[4]
  response_of[method] = part[6]
  comment_of[method] = comment
}

{
  comment = $1 == "//" ? comment "/" substr($0, index($0, "//")) "\n" : ""
}

END {
  for (i = 1; i <= count; i++) {
    method = methods[i]
    put_blocking()
    put_asynchronous()
    if (request_of[method] in has_pages)
      put_next_page()
  }
  print "\n#endif"
}
