// SPDX-License-Identifier: Apache-2.0
// libre's and librem's headers, which depend on these definitions and on this order.
#ifndef WF_SIP_LIBRE_H
#define WF_SIP_LIBRE_H

#define HAVE_INTTYPES_H
#define HAVE_STDBOOL_H
#define HAVE_INET6
#define USE_OPENSSL

// Jansson has enumerators of the same names.
#define JSON_STRING RE_JSON_STRING
#define JSON_NULL   RE_JSON_NULL
#include <re/re.h>
#undef JSON_STRING
#undef JSON_NULL

#include <rem/rem_dtmf.h>
#include <rem/rem_g711.h>

#endif
