<!-- SPDX-License-Identifier: Apache-2.0 -->
<script lang="ts">
  import { StakeholderService, type Stakeholder } from '$proto/stakeholder_pb';
  import { client } from '../../api/client';
  import type { Form } from '../../forms/form.svelte';
  import { me } from '../../shell/who.svelte';
  import Deliveries from './Deliveries.svelte';

  const { form }: { form: Form<Stakeholder> } = $props();
  const api = client(StakeholderService),
    name = $derived(form.base.name);
  const allowed = $derived(me.admin || (me.responds && form.base.manager === me.name));
</script>

{#if !form.creating}
  <Deliveries
    read={async () => (await api.getStakeholder({ name })).stakeholder}
    test={allowed ? () => api.testStakeholder({ name }) : undefined}
    hint="The test goes to every saved recipient."
  />
{/if}
<section class="card">
  <header><h2>What they receive</h2></header>
  <div class="body stack tight">
    <p>The declaration, every sitrep, and each change of state or severity, until the incident is resolved.</p>
    <small>Stakeholders need no account. They receive nothing about drills.</small>
  </div>
</section>
