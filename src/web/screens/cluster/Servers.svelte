<!-- The servers by region, with the results of the other servers' tests. -->
<script lang="ts">
  import { Hearing, MemberRole, type Member, type RegionSight } from '$proto/cluster_pb';
  import { PathOutcome, type PathTest, type ServerChecks } from '$proto/doctor_pb';
  import { DAY, moment, now, span } from '../../api/time';
  import { count, word } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import {
    isUp,
    stages,
    succeeded,
    tally,
    troubles,
    wasRun,
    type Can,
    type Intent,
    type Stage,
    type Status,
  } from './servers';

  interface Props {
    status: Status;
    servers: ServerChecks[];
    regions: string[];
    can: Can;
    ask: (intent: Intent) => void;
  }
  const { status, servers, regions, can, ask }: Props = $props();
  const EXPIRY_WARNING_DAYS = 14;
  const open = $state<Record<string, boolean>>({});

  const checksOf = (m: Member) => servers.find(({ name }) => name === m.name);
  const sendersTo = (m: Member) => [...new Set(checksOf(m)?.tests.map((test) => test.from))].sort();
  const rowsOf = (some: Member[]) => some.reduce((rows, m) => rows + (open[m.name] ? sendersTo(m).length + 2 : 1), 0);

  // Until the first of a server's certificates expires. Infinity: not known.
  function daysLeft(server?: ServerChecks) {
    const ends = [server?.certificateExpiresAt, server?.publicCertificateExpiresAt].map((at) => moment(at) || Infinity);
    return Math.floor((Math.min(...ends) - $now) / DAY);
  }

  function describeSight({ hearing, roundTrip, lossPercent }: RegionSight) {
    if (hearing === Hearing.SILENT) return 'no response';
    if (roundTrip) return `${span(roundTrip) || '<1'} ms${lossPercent ? `, ${lossPercent} % lost` : ''}`;
    return hearing === Hearing.LINK ? 'TLS only' : 'reachable';
  }

  function describeTest(test: PathTest) {
    const result = succeeded(test) ? 'accepted' : test.detail || word(PathOutcome[test.outcome]);
    return (
      [test.url, test.address && !test.url.includes(test.address) && `at ${test.address}`]
        .filter(Boolean)
        .join(' ')
        .replace(/.$/, '$&: ') + result
    );
  }
</script>

{#snippet result(stage: Stage, tests: PathTest[], summary: boolean, days = Infinity)}
  {const { tested, passed } = $derived(tally(stage, tests))}
  <td data-label={stage.title}>
    {#if tested && !passed}<span class="status fire"><Icon name="x" />{stage.bad}</span>
    {:else if passed < tested}<span class="status warn"><Icon name="warning" />Partly {stage.good.toLowerCase()}</span>
    {:else if days < EXPIRY_WARNING_DAYS}<span class="status warn">
        <Icon name="warning" />{days < 0 ? 'Expired' : 'Expires soon'}
      </span>
    {:else if tested}<span class="status"><Icon name="check" class="ok" />{stage.good}</span>
    {:else}<span class="status dim"><Icon name="circle" />Not checked</span>{/if}
    {#if passed === tested && days >= 0 && days < Infinity}<small>{count(days, 'day')} left</small>
    {:else if summary && tested}<small>from {passed || tested} of {count(tested, 'server')}</small>{/if}
  </td>
{/snippet}

<section class="card" aria-label="Servers">
  <header>
    <h2>Servers</h2>
    <small class="end wide">
      {status.members.length > 1 ? 'The servers test each other' : 'A single server tests itself'} as a sender would
    </small>
  </header>
  <table>
    <thead>
      <tr>
        <th>Region</th><th class="first">Server</th>
        {#each stages as { title } (title)}<th>{title}</th>{/each}
        <th>Version</th><th><span class="off">Actions</span></th>
      </tr>
    </thead>
    {#each regions as region (region)}
      {const here = $derived(
        status.members.filter((m) => m.region === region).sort((a, b) => a.name.localeCompare(b.name)),
      )}
      <tbody>
        {#each here as m, i (m.name)}
          {const server = $derived(checksOf(m))}
          {const tests = $derived(server?.tests ?? [])}
          {const leads = $derived(m.leader && status.quorum)}
          <tr>
            {#if i === 0}
              <th scope="rowgroup" rowspan={rowsOf(here)}>
                <b>{region}</b><small>{here.filter(isUp).length} of {here.length} up</small>
              </th>
            {/if}
            <td class="name first">
              <b>{m.name}</b>
              <span class={['badge', leads ? 'you' : 'dim']}>{leads ? 'Leader' : word(MemberRole[m.role])}</span>
              {#each troubles(m) as trouble (trouble)}<span class={['badge', isUp(m) ? 'warn' : 'solid']}>
                  {trouble}
                </span>{/each}
              <small>{m.address}</small>
              {#if m.secondAddress}<small>Second: {m.secondAddress}</small>{/if}
            </td>
            {#each stages as stage (stage.title)}
              {@render result(stage, tests, true, stage.title === 'Certificate' ? daysLeft(server) : Infinity)}
            {/each}
            <td data-label="Version">{m.version || 'Unknown'}</td>
            <td class="buttons">
              {#if can('invite', m.name)}
                <button
                  class={['compact', { plain: isUp(m) }]}
                  aria-label="Replace {m.name}"
                  onclick={() => ask({ kind: 'replace', server: m })}
                >
                  Replace
                </button>
              {/if}
              <button
                class="square plain"
                aria-label="Details of {m.name}"
                aria-expanded={!!open[m.name]}
                onclick={() => (open[m.name] = !open[m.name])}
              >
                <Icon name={open[m.name] ? 'up' : 'down'} />
              </button>
            </td>
          </tr>
          {#if open[m.name]}
            {#each sendersTo(m) as from (from)}
              <tr class="seen">
                <td class="name first">Seen from {from}</td>
                {#each stages as stage (stage.title)}{@render result(
                    stage,
                    tests.filter((test) => test.from === from),
                    false,
                  )}{/each}
                <td colspan="2"></td>
              </tr>
            {/each}
            <tr class="seen">
              <td class="full first" colspan="6">
                <dl class="facts">
                  {#each tests.filter((test) => wasRun(test) && !succeeded(test)) as test, k (k)}
                    <dt>From {test.from}</dt>
                    <dd class="fire">{describeTest(test)}</dd>
                  {/each}
                  {#each server?.urlTests ?? [] as test, k (k)}
                    <dt>Its test of the public URL</dt>
                    <dd class={{ fire: wasRun(test) && !succeeded(test) }}>{describeTest(test)}</dd>
                  {/each}
                  {#each m.seenFrom.filter((sight) => sight.hearing) as sight (sight.region)}
                    <dt>Round trip from {sight.region}</dt>
                    <dd class={{ fire: sight.hearing === Hearing.SILENT }}>{describeSight(sight)}</dd>
                  {/each}
                </dl>
                {#if can('set_second_address', m.name) && status.members.length > 1}
                  <button class="compact" onclick={() => ask({ kind: 'second address', server: m })}>
                    {m.secondAddress ? 'Change' : 'Add'} second address
                  </button>
                {/if}
                {#if can('remove', m.name)}
                  <button class="compact danger" onclick={() => ask({ kind: 'remove', server: m })}>
                    Remove {m.name}
                  </button>
                {/if}
              </td>
            </tr>
          {/if}
        {/each}
      </tbody>
    {/each}
  </table>
</section>

<style>
  .name .badge {
    margin-right: 0.25rem;
    vertical-align: baseline;
  }
  .seen {
    background: var(--canvas);
    font-size: var(--small);
  }
  .full button {
    margin-top: 0.5rem;
  }
  .buttons {
    text-align: right;
    white-space: nowrap;
  }
  .buttons button {
    vertical-align: middle;
  }
  @media (min-width: 48rem) {
    tbody th {
      border-right: 1px solid var(--line);
      background: var(--paper);
      vertical-align: top;
      overflow-wrap: normal;
    }
    .first {
      padding-left: var(--s4);
    }
    .seen {
      border-top: 0;
    }
    [data-label] small {
      padding-left: 1.125rem;
    }
  }
  @media (max-width: 47.99rem) {
    tbody + tbody {
      border-top: 1px solid var(--line-2);
    }
    tbody th {
      display: flex;
      align-items: baseline;
      gap: 0.5rem;
    }
    [data-label] {
      display: grid;
      grid-template-columns: 8.25rem minmax(0, 1fr);
      width: 100%;
    }
    [data-label] small {
      grid-column: 2;
    }
    .buttons {
      margin-left: auto;
    }
    .facts {
      grid-template-columns: minmax(0, 1fr);
      gap: 0;
    }
  }
</style>
