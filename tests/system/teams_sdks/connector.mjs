// SPDX-License-Identifier: Apache-2.0
// The JavaScript half of paging/teams_mock.py: botframework-connector checks the mock's tokens, and calls its API.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import sdk from 'botframework-connector';

const { metadataUrl, serviceUrl, client, tenant, good, bad, accessToken, team, channel, ada, outsider, card } =
  JSON.parse(readFileSync(0, 'utf8'));

sdk.ChannelValidation.OpenIdMetadataEndpoint = metadataUrl;
const bot = new sdk.SimpleCredentialProvider(client, 'unused');
const verify = (token) =>
  sdk.ChannelValidation.authenticateChannelTokenWithServiceUrl(`Bearer ${token}`, bot, serviceUrl, 'msteams');
assert.equal((await verify(good)).getClaimValue('aud'), client);
for (const [fault, token] of Object.entries(bad)) await assert.rejects(verify(token), fault);

// The package's own credentials would ask Microsoft for a token.
const credentials = (token) => ({
  signRequest: async (request) => {
    request.headers.set('Authorization', `Bearer ${token}`);
    return request;
  },
});
const options = { baseUri: serviceUrl };
const { conversations } = new sdk.ConnectorClient(credentials(accessToken), options);
const { teams } = new sdk.TeamsConnectorClient(credentials(accessToken), options);
const activity = {
  type: 'message',
  attachments: [{ contentType: 'application/vnd.microsoft.card.adaptive', content: card }],
};
const open = (id) => conversations.createConversation({ members: [{ id }], channelData: { tenant: { id: tenant } } });

const direct = await open(ada);
const sent = await conversations.sendToConversation(direct.id, { type: 'message', text: 'first' });
assert.equal((await conversations.updateActivity(direct.id, sent.id, activity)).id, sent.id);
await assert.rejects(conversations.updateActivity(direct.id, '1', activity), { statusCode: 404 });
await assert.rejects(open(outsider), { statusCode: 403 });
await assert.rejects(open('ada@example.org'), { statusCode: 400 });

const thread = await conversations.createConversation({
  isGroup: true,
  channelData: { tenant: { id: tenant }, channel: { id: channel } },
  activity,
});
await conversations.replyToActivity(thread.id, thread.activityId, { type: 'message', text: 'a reply' });

const first = await conversations.getConversationPagedMembers(team, { pageSize: 50 });
const second = await conversations.getConversationPagedMembers(team, { continuationToken: first.continuationToken });
assert.deepEqual([first.members.length, second.members.length, second.continuationToken], [50, 11, undefined]);
assert.equal((await conversations.getConversationMember(thread.id, ada)).email, 'ada@example.org');
assert.equal((await teams.fetchTeamDetails(team)).name, 'Acme');
assert.equal((await teams.fetchChannelList(team)).conversations[1].name, 'pages');

const anonymous = new sdk.ConnectorClient(credentials('wrong'), options);
await assert.rejects(anonymous.conversations.sendToConversation(direct.id, activity), { statusCode: 401 });
