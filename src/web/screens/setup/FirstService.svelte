<!-- Creates a service together with its escalation policy. -->
<script lang="ts">
  import { Code, ConnectError } from '@connectrpc/connect';
  import { defaults } from '$proto/defaults';
  import { PolicyService } from '$proto/policy_pb';
  import type { Schedule } from '$proto/schedule_pb';
  import { ServiceSchema, ServiceService, type Service } from '$proto/service_pb';
  import { client } from '../../api/client';
  import { nameFields } from '../../forms/common';
  import Fields from '../../forms/Fields.svelte';
  import { FieldError, Form } from '../../forms/form.svelte';
  import FormFrame from '../../forms/FormFrame.svelte';
  import { teamOwnerField } from '../../forms/owner';
  import { defaultTeam } from '../../shell/teams.svelte';
  import { me } from '../../shell/who.svelte';
  import { urgencyField } from '../services/serviceFields';
  import { OWN_SERVICE } from './progress';

  const { schedule }: { schedule?: Schedule } = $props();
  const services = client(ServiceService);
  let policy = ''; // kept for a second attempt

  async function save({ name, displayName, manager, ownerTeam, urgentFrom }: Service) {
    if (name === OWN_SERVICE)
      throw new FieldError('displayName', 'This name is reserved for alerts about Watchfire itself. Choose another.');
    const shared = { name, displayName, manager, ownerTeam };
    await services.createService({ service: shared, dryRun: true });
    const steps = [...(schedule ? [{ schedules: [schedule.name] }] : []), { users: [me.name] }];
    policy ||= await client(PolicyService)
      .createPolicy({ policy: { ...defaults.Policy, ...shared, steps } })
      .then(
        () => name,
        (error) => {
          throw ConnectError.from(error).code === Code.AlreadyExists
            ? new FieldError('name', 'An escalation policy already has this ID. Choose another.')
            : error;
        },
      );
    await services.createService({ service: { ...shared, policy, urgentFrom } });
  }

  const [nameField, idField] = nameFields('Checkout');
  const form = new Form<Service>({
    schema: ServiceSchema,
    draft: 'setup/service',
    fields: [
      nameField,
      { ...idField, kinds: ['service' as const, 'policy' as const] },
      { kind: 'section', label: 'Owner and urgency', folded: true, fields: [teamOwnerField, urgencyField] },
    ],
    initial: { ownerTeam: defaultTeam() },
    save,
  });
</script>

<FormFrame {form}>
  <div class="stack">
    <Fields {form} />
    <p class="dim">
      Its escalation policy pages {#if schedule}whoever is on call in <bdi>
          {schedule.displayName || schedule.name}
        </bdi>, then you after 5 minutes{:else}you{/if}, and repeats twice.
      {form.value.urgentFrom
        ? 'Only alerts of the chosen severities are urgent.'
        : 'Every alert is urgent, even a warning.'}
      You can change both later.
    </p>
    <div class="actions"><button class="go" aria-disabled={form.busy}>Create service</button></div>
  </div>
</FormFrame>
