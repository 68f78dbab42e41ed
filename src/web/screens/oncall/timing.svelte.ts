// SPDX-License-Identifier: Apache-2.0
// Whether the edit in the open schedule editor takes effect now, instead of at the next handoff.
export const timing = $state({ immediately: false });
