// SPDX-License-Identifier: Apache-2.0
// Webhooks that create tickets. tests/web/test_outbound.mjs checks that the bodies equal those in docs/examples.
export interface Recipe {
  label: string;
  url: string;
  headers: string[];
  body: object;
  steps: string;
}

const title = '{{alert.id}} {{alert.summary | truncate:200}}';
const facts = 'Service: {{alert.service}}. Severity: {{alert.severity}}. {{url}}';
const block = (type: string, text: string) => ({ type, content: [{ type: 'text', text }] });

export const recipes: Recipe[] = [
  {
    label: 'Jira',
    url: 'https://YOUR_SITE.atlassian.net/rest/api/3/issue',
    headers: ['Accept: application/json'],
    body: {
      fields: {
        project: { key: 'OPS' },
        issuetype: { name: 'Task' },
        summary: title,
        description: {
          type: 'doc',
          version: 1,
          content: [block('paragraph', facts), block('codeBlock', '{{alert.summary}}\n{{alert.details}}')],
        },
      },
    },
    steps:
      'Replace YOUR_SITE in the URL and the project key OPS in the template. Add the secret header "Authorization: Basic EMAIL:API_TOKEN".',
  },
  {
    label: 'GitHub issues',
    url: 'https://api.github.com/repos/OWNER/REPO/issues',
    headers: ['Accept: application/vnd.github+json'],
    body: { title, body: `${facts}{{alert.details | codeblock}}` },
    steps:
      'Replace OWNER/REPO in the URL. Add the secret header "Authorization: Bearer TOKEN", with a token that can write issues.',
  },
];
