// SPDX-License-Identifier: Apache-2.0
// The simulator's memory. A run opens some hundred connections to SQLite, and each parses the
// schema into thousands of small blocks. These come from free lists without a lock. Our own code
// keeps malloc() and its checks, and so does SQLite under a sanitizer.
#ifndef WF_TESTS_SIM_HEAP_H
#define WF_TESTS_SIM_HEAP_H

// Call before the first use of SQLite. The process must have one thread.
void sim_heap_setup(void);

#endif
