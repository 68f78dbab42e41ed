<!-- Changes a user's access level. After a demotion an admin owns what needed the old level, so nothing is suspended. -->
<script lang="ts">
  import { AccessService, GrantRoleRequestSchema } from '$proto/access_pb';
  import { ActorKind, Role } from '$proto/common_pb';
  import type { User } from '$proto/user_pb';
  import { untrack } from 'svelte';
  import { client } from '../../api/client';
  import Consequences from '../../forms/Consequences.svelte';
  import { Form } from '../../forms/form.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { me, nameOf, people } from '../../shell/who.svelte';
  import Conflicts from '../oncall/Conflicts.svelte';
  import { roles } from './accounts';
  import { withoutUnreachable } from './conflicts';
  import FormDialog from './FormDialog.svelte';
  import { Preview } from './preview.svelte';

  const { user, onclose }: { user: User; onclose: () => void } = $props();
  const { name, role: before } = untrack(() => user),
    access = client(AccessService);
  const admin =
    name !== me.name
      ? me.name
      : people().find((other) => other.role === Role.ADMIN && other.kind === ActorKind.USER && other.name !== name)
          ?.name;
  const requestFor = (role: Role) => ({ name, role, successor: role < before ? admin : '' });
  const grant = (role: Role, dryRun: boolean) => access.grantRole({ ...requestFor(role), dryRun });

  const form = new Form({
    schema: GrantRoleRequestSchema,
    draft: `role/${name}`,
    initial: { role: before },
    fields: [{ kind: 'choice', key: 'role', label: 'Access level', choices: roles }],
    save: async ({ role }) => void (await grant(role, false)),
  });
  const preview = new Preview(() => (form.value.role < before ? grant(form.value.role, true) : undefined));
</script>

<FormDialog {form} title="Access level of {nameOf(name)}" verb="Save access level" {onclose}>
  <Problem text={form.error ? '' : preview.error} />
  {#if preview.data && admin}<p class="dim">
      Resources that need the old access level are transferred to <bdi>{nameOf(admin)}</bdi>.
    </p>{/if}
  <Consequences calls={[[AccessService.method.grantRole, requestFor(form.value.role)]]} />
  <Conflicts of={withoutUnreachable(preview.data?.shiftReport)} asksForCover />
</FormDialog>
