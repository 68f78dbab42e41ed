<!-- Edits a scenario and starts a drill with it. -->
<script lang="ts">
  import { DrillService, StartDrillRequestSchema, type Cue, type StartDrillRequest } from '$proto/drill_pb';
  import { Severity } from '$proto/incident_pb';
  import { client } from '../../api/client';
  import { MINUTE, wire } from '../../api/time';
  import type { Field } from '../../forms/fields';
  import { Form } from '../../forms/form.svelte';
  import FormCard from '../../forms/FormCard.svelte';
  import { idFor } from '../../forms/ids';
  import { returnPath } from '../../forms/resource';
  import { users } from '../../forms/sources';
  import PageHead from '../../parts/PageHead.svelte';
  import { components } from '../../resources/components';
  import { go } from '../../shell/router.svelte';
  import { me } from '../../shell/who.svelte';

  const scenario = {
    title: 'Checkout is failing',
    severity: Severity.SEV2,
    cues: [
      { at: wire(0), from: 'Monitoring', alert: 'The checkout error rate is above 30%' },
      { at: wire(3 * MINUTE), from: 'Support', message: 'Customers cannot pay. What do we tell them?' },
      { at: wire(8 * MINUTE), fact: 'The errors began with the last deployment' },
      { at: wire(20 * MINUTE), fact: 'The rollback is complete and the error rate is normal' },
    ],
  };

  // A cue has one of three texts, so filling in one hides the others.
  const text = (key: 'alert' | 'fact' | 'message', label: string): Field<Cue> => ({
    kind: 'text',
    key,
    label,
    when: (cue) => !!cue[key] || !(cue.alert || cue.fact || cue.message),
  });

  const fields: Field<StartDrillRequest>[] = [
    {
      kind: 'reference',
      key: 'participants',
      label: 'Participants',
      to: users,
      many: true,
      hint: 'Leave empty to practise alone.',
    },
    { kind: 'number', key: 'speed', label: 'Speed', min: 1, unit: '× real time', half: true },
    { kind: 'text', key: 'callUrl', label: 'Call link', type: 'url', half: true },
    {
      kind: 'group',
      key: 'scenario',
      label: 'Scenario',
      fields: [
        { kind: 'text', key: 'title', label: 'Incident title', required: true },
        {
          kind: 'choice',
          key: 'severity',
          label: 'Severity',
          half: true,
          choices: [Severity.SEV1, Severity.SEV2, Severity.SEV3].map((value) => ({ value, label: Severity[value] })),
        },
        { kind: 'list', key: 'componentGroups', label: 'Affected components', suggest: components, half: true },
        {
          kind: 'repeat',
          key: 'cues',
          label: 'Cues, in order of time',
          noun: 'cue',
          fields: [
            { kind: 'duration', key: 'at', label: 'Time from the start', half: true },
            { kind: 'text', key: 'from', label: 'From', half: true },
            text('alert', 'Alert that pages the participants'),
            text('fact', 'Finding'),
            text('message', 'Message'),
          ],
        },
      ],
    },
  ];

  let started = '';
  async function save(request: StartDrillRequest) {
    request.scenario!.name = idFor(request.scenario!.title);
    started = (await client(DrillService).startDrill(request)).drill!.incidentId;
  }
  const form = new Form({
    schema: StartDrillRequestSchema,
    draft: 'drill',
    initial: { speed: 1, scenario },
    fields,
    save,
  });
</script>

<main class="page">
  <PageHead
    title="Create drill"
    parent={['Drills', '/drills']}
    text="Only the participants are paged, and customers see nothing."
  />
  <div class="columns">
    <FormCard
      {form}
      verb="Start drill"
      readonly={!me.commands}
      onsaved={() => go(returnPath(`/drills/${started}`))}
      oncancel={() => go(returnPath('/drills'))}
    />
  </div>
</main>
