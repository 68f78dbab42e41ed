<!-- The cluster as the answering node sees it: what endangers paging, the servers, and their checks. -->
<script lang="ts">
  import { DoctorCheck, DoctorService } from '$proto/doctor_pb';
  import { client } from '../api/client';
  import { recall } from '../api/store';
  import { age, moment, now } from '../api/time';
  import { capitalise, count, word } from '../api/words';
  import Icon from '../parts/Icon.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import { Sending } from '../parts/sending.svelte';
  import Steady from '../parts/Steady.svelte';
  import Terms from '../parts/Terms.svelte';
  import { offer } from '../shell/actions.svelte';
  import { resourceName } from '../shell/names.svelte';
  import { me } from '../shell/who.svelte';
  import Overview from './cluster/Overview.svelte';
  import Providers from './cluster/Providers.svelte';
  import { allowed, checks, isUp, PLAN_KEY, status, type Can, type Intent } from './cluster/servers';
  import Servers from './cluster/Servers.svelte';
  import Tiles from './cluster/Tiles.svelte';
  import { findings } from './dashboard/findings';
  import Findings from './dashboard/Findings.svelte';

  const members = $derived($status.data?.members ?? []);
  const regions = $derived([...new Set(members.map((m) => m.region))].sort());
  const up = $derived(new Set(members.filter(isUp).map((m) => m.region)));
  // The status may learn a moment before the checks that a server is down. Its results are then out of date.
  const servers = $derived(
    $checks.data?.servers.filter(
      ({ name, connected }) => !connected || members.some((m) => m.name === name && isUp(m)),
    ) ?? [],
  );
  // Each of these actions needs a quorum.
  const can: Can = (action, server) =>
    me.admin && !!$status.data?.quorum && ($allowed.data?.(server).can(action) ?? true);
  const mayAdd = $derived(can('invite', $status.data?.node ?? ''));
  const checkedAt = $derived(Math.max(0, ...servers.map((server) => moment(server.checkedAt))));
  const heading = $derived(
    $status.data &&
      `${up.size} of ${count(regions.length, 'region')} ${up.size === 1 ? 'is' : 'are'} up in ${$status.data.clusterName}, ` +
        `as seen by ${$status.data.node}. ${checkedAt ? `Checked ${age($now - checkedAt)}.` : 'Not checked yet.'}`,
  );

  // These change the findings without an event, above all when there is no quorum.
  const symptoms = $derived(
    String([
      $status.data?.warningDetails.map(({ code }) => code),
      members.map(isUp),
      servers.map((server) => [...server.tests, ...server.urlTests].map((test) => test.outcome)),
      $checks.data?.running,
    ]),
  );
  let diagnosed: string | undefined;
  $effect(() => {
    if (!$status.data || !$checks.data) return;
    if (symptoms !== (diagnosed ?? symptoms)) findings.reload();
    diagnosed = symptoms;
  });

  const sending = new Sending();
  const running = $derived(sending.busy || !!$checks.data?.running);
  async function runChecks() {
    if (!(await sending.run(() => client(DoctorService).runChecks({})))) return;
    checks.reload();
    findings.reload();
  }

  // The code for membership changes and for the export is loaded when it is first needed.
  let intent = $state.raw<Intent>(),
    changing = $state(!!recall(PLAN_KEY, null)),
    exporting = $state(false);
  function ask(wanted: Intent) {
    intent = wanted;
    changing = true;
  }

  offer(() => [
    me.responds && { label: 'Run checks', cli: 'doctor --now', run: runChecks },
    mayAdd && { label: 'Add a server', cli: 'cluster invite NAME@REGION=HOST:PORT', run: () => ask({ kind: 'add' }) },
    { label: 'Show policies and routes as YAML', key: 'y', cli: 'export', run: () => (exporting = true) },
  ]);
</script>

{#snippet notLoaded()}
  <Problem text="This part could not be loaded. Check your connection and reload." />
{/snippet}

<main class="page">
  <PageHead title="Servers" text={heading}>
    {#if me.responds}
      <button onclick={runChecks}>
        <Icon name="repeat" /><Steady text={running ? 'Checking…' : 'Run checks'} fits={['Run checks', 'Checking…']} />
      </button>
    {/if}
    {#if me.admin}<button disabled={!mayAdd} onclick={() => ask({ kind: 'add' })}>
        <Icon name="plus" />Add a server
      </button>{/if}
  </PageHead>
  <Problem text={$status.error || $checks.error || sending.error} />
  {#if $status.data}
    {const s = $derived($status.data)}
    {#if s.fenceReason}<div class="notice fire">
        <Icon name="warning" />
        <p>{capitalise(s.fenceReason)}</p>
      </div>{/if}
    <!-- The findings include these warnings, but a node that serves no reads has only its status. -->
    {#if s.fenceReason || $findings.error}
      {#each s.warningDetails as { description }, i (i)}
        <div class="notice warn">
          <Icon name="warning" />
          <p>{capitalise(description)}</p>
        </div>
      {/each}
    {/if}
    <div>
      <Tiles status={s} {servers} />
      <Terms terms={['quorum', 'voter', 'leader', 'standby', 'spare']} />
    </div>

    {#if me.admin && changing}
      {#await import('./cluster/Changes.svelte') then { default: Changes }}
        <Changes status={s} {can} bind:intent />
      {:catch}{@render notLoaded()}{/await}
    {/if}

    <Findings title="Setup warnings" show="cluster">
      {#snippet action({ finding })}
        {const server = $derived(members.find(({ name }) => finding?.subject === `node ${name}`))}
        {#if server && can('invite', server.name) && /^NODE_(UNREACHABLE|QUARANTINED|ROLLED_BACK)$/.test(finding!.code)}
          <button class="compact" onclick={() => ask({ kind: 'replace', server })}>Replace {server.name}</button>
        {:else if server && can('set_second_address', server.name) && finding?.code === 'NO_SECOND_ADDRESS'}
          <button class="compact" onclick={() => ask({ kind: 'second address', server })}>
            Set for {server.name}
          </button>
        {:else if mayAdd && finding?.code === 'VOTER_PLACEMENT'}
          <button class="compact" onclick={() => ask({ kind: 'add' })}>Add a server</button>
        {/if}
      {/snippet}
      {#if $findings.data?.notChecked.length}
        <details class="fold skipped">
          <summary>
            <span class="tile dim"><Icon name="circle" /></span>
            <span class="grow">Not checked <span class="count">{$findings.data.notChecked.length}</span></span>
            <Icon name="down" />
          </summary>
          <ul class="list">
            {#each $findings.data.notChecked as { check, subject, reason }, i (i)}
              <li>
                <span>
                  <b>
                    {word(DoctorCheck[check]).replace('url', 'URL')}{subject &&
                      `: ${subject.replace(/^provider (.+)/, (_, id) => resourceName('provider', id))}`}
                  </b>
                  <small>{capitalise(reason).replaceAll('`', '')}</small>
                </span>
              </li>
            {/each}
          </ul>
        </details>
      {/if}
    </Findings>

    <Servers status={s} {servers} {regions} {can} {ask} />
    <Overview {servers} />
    <Providers {regions} {up} />

    <details class="fold card" bind:open={exporting}>
      <summary>
        <h2 class="grow">Escalation policies and routes as YAML</h2>
        <Icon name="down" />
      </summary>
      {#if exporting}
        {#await import('./cluster/Export.svelte') then { default: Export }}<Export
          />{:catch}{@render notLoaded()}{/await}
      {/if}
    </details>
  {/if}
</main>

<style>
  .skipped {
    border-top: 1px solid var(--line);
  }
  .skipped li {
    padding-left: calc(var(--pad) + 2.75rem);
  }
</style>
