// SPDX-License-Identifier: Apache-2.0
// What Help and the search link to. Every server serves these pages itself.
export const documents = [
  { title: 'Manual', about: 'Guides to on-call, alerts, incidents and the status page', href: '/docs/README.md' },
  { title: 'API reference', about: 'For scripts and your own tools', href: '/docs/api' },
];
