// SPDX-License-Identifier: Apache-2.0
// Checks cards with adaptivecards, and an app's manifest with the schema that @microsoft/app-manifest contains.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import manifests from '@microsoft/app-manifest';
import adaptive from 'adaptivecards/dist/adaptivecards.js'; // Node.js cannot load its main module

const { cards, manifest } = JSON.parse(readFileSync(0, 'utf8'));

function cardErrors(json) {
  const card = new adaptive.AdaptiveCard();
  card.hostConfig = new adaptive.HostConfig({ actions: { maxActions: 100 } }); // the mock checks the limit of Teams
  const context = new adaptive.SerializationContext(adaptive.Versions.v1_5);
  card.parse(json, context);
  const events = Array.from({ length: context.eventCount }, (_, i) => context.getEventAt(i));
  return [...events, ...card.validateProperties().validationEvents].map((event) => event.message);
}

assert.ok(cards.length > 0);
for (const card of cards) assert.deepEqual(cardErrors(card), [], `${cardErrors(card)} in ${JSON.stringify(card)}`);
assert.notDeepEqual(cardErrors({ ...cards[0], body: [{ type: 'Paragraph' }] }), []);

if (manifest) {
  // Without a schema as its argument, the package may download one.
  const file = `node_modules/@microsoft/app-manifest/build/json-schemas/teams/v${manifest.manifestVersion}/MicrosoftTeams.schema.json`;
  const schema = JSON.parse(readFileSync(file, 'utf8'));
  const errors = (json) => manifests.AppManifestUtils.validateAgainstSchema(json, schema);
  assert.deepEqual(await errors(manifest), []);
  assert.notDeepEqual(await errors({ ...manifest, bots: [{ ...manifest.bots[0], scopes: ['nowhere'] }] }), []);
}
