// SPDX-License-Identifier: Apache-2.0
// Splits text into words for FTS5. Uses SQLite's "unicode61", except for scripts without spaces
// between words (Chinese, Japanese, Thai, Lao, Khmer, Burmese) or with endings attached to words
// (Korean). There each character is a word, and a search term is a phrase of characters, which is
// found anywhere in the text. An English word is also found with an "s" more or less at its end.
#ifndef WF_STATE_TOKENIZER_H
#define WF_STATE_TOKENIZER_H

#include <sqlite3.h>

// Registers the tokenizer with a connection as WF_TOKENIZER, and the function excerpt() of
// query/search/excerpt.h. Returns SQLite's result code.
#define WF_TOKENIZER "watchfire"
int wf_tokenizer_register(sqlite3 *conn);

#endif
