// SPDX-License-Identifier: Apache-2.0
import { ScalarType } from '@bufbuild/protobuf';
import {
  ProviderSchema,
  ProviderService,
  type Provider,
  type ProviderField,
  type ProviderKind,
} from '$proto/provider_pb';
import { explain } from '../api/client';
import { nameFields, setName } from '../forms/common';
import { ANY_SECRET } from '../forms/dryRun';
import type { Field } from '../forms/fields';
import { FieldError, type Change } from '../forms/form.svelte';
import { crud } from '../forms/resource';
import { screen } from '../forms/screen';
import { schedules, services } from '../forms/sources';
import { setAt } from '../forms/values';
import { kindOf, listWithHealth, loadKinds, providers, statusOf } from '../screens/providers/providers';
import { knownChannels } from '../screens/providers/knownChannels.svelte';
import Test from '../screens/providers/Test.svelte';
import TypeChoice from '../screens/providers/TypeChoice.svelte';
import { me } from '../shell/who.svelte';

const EXPIRY = 'secretExpiresOn';
const descriptorOf = ({ name }: ProviderField) => ProviderSchema.fields.find((field) => field.name === name);
const secretKey = (kind: ProviderKind, i: number) => `${kind.id}-secret-${i}`;
const only = (kind: ProviderKind) => (provider: Provider) => kindOf(provider) === kind;

function settings(kind: ProviderKind, advanced: boolean) {
  return kind.fields
    .filter((field) => field.advanced === advanced && descriptorOf(field))
    .map((field) => {
      const { fieldKind, scalar, localName: key } = descriptorOf(field)!,
        { label, hint, required } = field;
      const input =
        fieldKind === 'list'
          ? 'list'
          : scalar === ScalarType.BOOL
            ? 'toggle'
            : scalar === ScalarType.STRING
              ? 'text'
              : 'number';
      return {
        kind: input,
        key,
        label,
        hint,
        required,
        placeholder: field.defaultValue || field.example || undefined,
        type: key === EXPIRY ? 'date' : undefined,
        suggest: key === 'chatChannel' ? () => knownChannels(kind) : undefined,
        when: only(kind),
      } as Field<Provider>;
    });
}

const keepHint = ({ secrets }: ProviderKind) =>
  secrets.length > 1
    ? 'The secrets are replaced together. Leave all of them empty to keep them.'
    : 'Leave empty to keep the stored secret.';

const secretFields = (kind: ProviderKind, saved: boolean) =>
  kind.secrets.map(({ label, hint, example, required }, i): Field<Provider> => ({
    kind: 'secret',
    key: secretKey(kind, i),
    label,
    hint: saved ? keepHint(kind) : hint,
    required: required && !saved,
    placeholder: saved ? 'Unchanged' : example,
    when: only(kind),
  }));

// The secrets come last, or before their expiry date.
function mainFields(kind: ProviderKind, saved: boolean): Field<Provider>[] {
  const list = settings(kind, false),
    expiry = list.findIndex(({ key }) => key === EXPIRY);
  list.splice(expiry < 0 ? list.length : expiry, 0, ...secretFields(kind, saved));
  return list;
}

// The parts of a secret are stored as one, so they can only be replaced together.
async function saveSecret(provider: Provider, { secrets }: Change) {
  const kind = kindOf(provider),
    parts = kind?.secrets.map((_, i) => secrets[secretKey(kind, i)]?.trim() ?? '') ?? [];
  if (!kind || !parts.some(Boolean)) return;
  const missing = kind.secrets.findIndex(({ required }, i) => required && !parts[i]);
  if (missing >= 0)
    throw new FieldError(secretKey(kind, missing), 'Enter this too: the secrets are replaced together.');
  await providers.setProviderSecret({ name: provider.name, secret: parts.join(' ').trim() }).catch((error) => {
    throw new FieldError(secretKey(kind, 0), `The provider was saved, but not this secret. ${explain(error)}`);
  });
}

function setKind(provider: Provider, kind: ProviderKind) {
  const previous = kindOf(provider);
  if (provider.displayName === (previous?.label ?? '')) setName(provider, kind.label, true);
  for (const field of previous?.fields ?? []) setAt(provider, descriptorOf(field)?.localName ?? field.name, undefined);
  for (const field of kind.fields)
    if (field.defaultValue) setAt(provider, descriptorOf(field)?.localName ?? field.name, field.defaultValue);
  provider.channel = kind.channel;
  provider.vendor = kind.vendor;
}

async function fields(saved?: Provider): Promise<Field<Provider>[]> {
  const kinds = await loadKinds();
  return [
    {
      kind: 'choice',
      key: 'channel',
      param: 'type',
      label: 'Type',
      required: true,
      fixed: true,
      component: TypeChoice,
      choices: kinds.map(({ id, label }) => ({ value: id, label })),
      get: (provider) => kindOf(provider)?.id,
      set: (provider, id: string) =>
        setKind(
          provider,
          kinds.find((kind) => kind.id === id)!,
        ),
    },
    ...nameFields('Twilio US'),
    ...kinds.flatMap((kind) => mainFields(kind, !!saved)),
    { kind: 'toggle', key: 'disabled', inverted: true, label: 'Enabled' },
    {
      kind: 'section',
      label: 'Advanced',
      folded: true,
      fields: [
        ...kinds.flatMap((kind) => settings(kind, true)),
        {
          kind: 'number',
          key: 'rank',
          label: 'Priority',
          half: true,
          hint: 'Providers with a lower number are tried first.',
        },
        { kind: 'number', key: 'maxConcurrency', label: 'Concurrent requests', half: true, placeholder: 'Default' },
        { kind: 'list', key: 'regions', label: 'Preferred regions', hint: 'Servers in these regions send first.' },
        { kind: 'toggle', key: 'oneWay', label: 'One-way: leave reply codes out of messages' },
        { kind: 'toggle', key: 'summaryOnly', label: 'Summary only: leave label values and details out of messages' },
        { kind: 'toggle', key: 'unprobed', inverted: true, label: 'Run health checks from every server' },
        {
          kind: 'reference',
          key: 'testSchedule',
          label: 'Test at each handoff of',
          to: schedules,
          hint: 'Whoever comes on call gets a test page through this provider.',
        },
        {
          kind: 'reference',
          key: 'testService',
          label: 'Service to alert if that test fails',
          to: services,
          required: true,
          when: (provider) => !!provider.testSchedule,
        },
      ],
    },
  ];
}

const failing = (provider: Provider) => Number(statusOf(provider).tone === 'fire');

export default screen<Provider>({
  schema: ProviderSchema,
  title: 'Notification providers',
  about: 'A provider is the account through which Watchfire sends push, SMS, voice, email or chat notifications.',
  api: {
    ...crud(ProviderService, 'createProvider', 'updateProvider', 'deleteProvider', 'getProvider', 'listProviders'),
    list: listWithHealth,
  },
  mayCreate: () => me.admin,
  refresh: { everyMs: 10_000 },
  order: (a, b) => failing(b) - failing(a) || a.channel - b.channel || a.rank - b.rank,
  columns: [
    { label: 'Status', cell: statusOf },
    { label: 'Type', cell: (provider) => kindOf(provider)?.label ?? '' },
    { label: 'Priority', wide: true, cell: ({ rank }) => String(rank) },
  ],
  fields,
  afterSave: saveSecret,
  secretCalls: ({ name }, { secrets }) =>
    Object.values(secrets).some(Boolean)
      ? [[ProviderService.method.setProviderSecret, { name, secret: ANY_SECRET }]]
      : [],
  aside: Test,
  stayOpen: true,
});
