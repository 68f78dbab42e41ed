<!-- The form or the links with which one task of the setup is done. -->
<script lang="ts">
  import { setup } from '../../shell/Reminders.svelte';
  import { teamsLoaded } from '../../shell/teams.svelte';
  import SettingsForm from '../cluster/SettingsForm.svelte';
  import Contacts from '../me/Contacts.svelte';
  import FirstProvider from './FirstProvider.svelte';
  import FirstService from './FirstService.svelte';
  import Identity from './Identity.svelte';
  import Operators from './Operators.svelte';
  import { adminNames, type Facts, type Task } from './steps';
  import TestPage from './TestPage.svelte';
  import UseSchedule from './UseSchedule.svelte';

  interface Props {
    task: Task;
    facts: Facts;
    onskip?: () => void; // absent if the task cannot be skipped
    ondialog: (open: boolean) => void;
    onoperators: () => void;
  }
  const { task, facts, onskip, ondialog, onoperators }: Props = $props();
  const service = $derived(facts.services.at(0));
  const policy = $derived(facts.policies.find(({ name }) => name === service?.policy));
</script>

{#snippet skip()}
  {#if onskip}<button type="button" class="plain" onclick={onskip}>Skip for now</button>{/if}
{/snippet}

{#if task.id === 'identity'}
  <Identity account={facts.account} {skip} />
{:else if task.id === 'provider'}
  <FirstProvider primary={!task.result} />
{:else if task.id === 'contact'}
  <Contacts {ondialog} mutedTestLater={!facts.pageArrived} />
{:else if task.id === 'service' && !service}
  {#await teamsLoaded then}<FirstService schedule={facts.rotations.at(0) ?? facts.unusedSchedule} />{/await}
{:else if task.id === 'test'}
  {#if service}{#key service.name}<TestPage {service} contacts={facts.contacts} />{/key}
  {:else}<p class="dim">Create a service first.</p>{/if}
{:else if task.id === 'rotation' && !task.result && facts.unusedSchedule}
  {#if policy}<UseSchedule schedule={facts.unusedSchedule} {policy} />
  {:else}<p class="dim">Create a service first.</p>{/if}
{:else if task.id === 'operators'}
  <Operators
    saved={facts.settings.selfMonitoringPolicy}
    suggested={service?.policy}
    admins={adminNames()}
    unreachable={!!facts.findings?.some(({ code }) => code === 'OWNERS_UNREACHABLE')}
    onsaved={onoperators}
  />
{:else if task.settings}
  <SettingsForm saved={facts.settings} only={task.settings} />
{/if}
{#if task.advice}<p>{task.advice}</p>{/if}
{#if task.links?.length || task.guide || (onskip && task.id !== 'identity')}
  <div class="actions">
    {#each task.links ?? [] as [label, href], i (href)}
      <a class={['button', { go: i === 0 && !task.result }]} {href} onclick={() => (setup.active = true)}>{label}</a>
    {/each}
    {#if task.guide}<a class="button plain" href="/docs/{task.guide}.md" target="_blank">Read the guide</a>{/if}
    {@render skip()}
  </div>
{/if}
