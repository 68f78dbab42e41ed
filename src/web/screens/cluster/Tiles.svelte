<!-- Four figures about the cluster. Each says only what was tested. -->
<script lang="ts">
  import { MemberRole } from '$proto/cluster_pb';
  import { DoctorCheck, DoctorSeverity, type ServerChecks } from '$proto/doctor_pb';
  import { duration, span } from '../../api/time';
  import { count } from '../../api/words';
  import { findings } from '../dashboard/findings';
  import { checks, isUp, neededRegions, succeeded, votersOf, wasRun, type Status } from './servers';

  type Figure = [value: string, note: string, tone?: string];
  const { status, servers }: { status: Status; servers: ServerChecks[] } = $props();
  const voters = $derived(votersOf(status));
  const majority = $derived(Math.floor(voters.length / 2) + 1);

  function paging(): Figure {
    if (!status.quorum) return ['Degraded', 'There is no quorum', 'fire'];
    if (!$findings.data) return ['Not checked', $findings.error ?? 'Waiting for the checks', 'dim'];
    const critical = $findings.data.groups.filter(({ severity }) => severity === DoctorSeverity.CRITICAL).length;
    if (critical) return ['At risk', count(critical, 'critical setup warning'), 'fire'];
    const tests = servers.flatMap((server) => [...server.tests, ...server.urlTests]).filter(wasRun);
    if (!tests.length) return ['Not checked', 'No test alert was sent yet', 'dim'];
    const accepted = tests.filter(succeeded).length,
      note = `${accepted} of ${count(tests.length, 'test alert')} accepted`;
    if (accepted < tests.length) return ['Tests fail', note, 'warn'];
    const untested = status.members.filter(
      ({ name, role }) =>
        role !== MemberRole.SPARE && !servers.some((one) => one.name === name && one.tests.some(wasRun)),
    );
    if (untested.length)
      return [
        'Partly checked',
        `${note}; ${untested.length > 1 ? `${untested.length} servers are` : `${untested[0].name} is`} untested`,
        'warn',
      ];
    return $findings.data.notChecked.some(({ check }) => check === DoctorCheck.PROVIDERS)
      ? ['Partly checked', `${note}; a provider is untested`]
      : ['Checks pass', note, 'ok'];
  }

  function serversUp(): Figure {
    const up = status.members.filter(isUp).length,
      total = status.members.length;
    const note = `A quorum needs ${majority} of ${count(voters.length, 'voter')}`;
    return [`${up} of ${total}`, note, !status.quorum ? 'fire' : up < total ? 'warn' : ''];
  }

  function survival(): Figure {
    if (!status.quorum) return ['No', 'The quorum is already lost', 'fire'];
    const regions = [...new Set(voters.map((m) => m.region))];
    const needed = neededRegions(status);
    if (!needed.length) return ['Yes', `Voters are in ${regions.length} regions`, 'ok'];
    return ['No', `It depends on ${needed.join(' and ')}`, voters.every(isUp) ? 'warn' : 'fire'];
  }

  function backup(): Figure {
    const ages = servers.filter((server) => server.backupAge).map((server) => span(server.backupAge));
    if (!ages.length)
      return servers.length
        ? ['None', 'No server reports a backup', 'warn']
        : ['Not checked', $checks.error ?? 'Waiting for the checks', 'dim'];
    const newest = `${duration(Math.min(...ages))} ago`;
    return $findings.data?.groups.some(({ finding }) => finding?.check === DoctorCheck.BACKUPS)
      ? [newest, 'Backups are unsafe: see the setup warnings', 'warn']
      : [newest, `${ages.length} of ${count(servers.length, 'server')} backed up`];
  }

  const figures = $derived({
    Paging: paging(),
    'Servers up': serversUp(),
    'Quorum survives losing a region': survival(),
    'Last backup': backup(),
  });
</script>

<dl class="card">
  {#each Object.entries(figures) as [title, [value, note, tone]] (title)}
    <div class="body">
      <dt><small>{title}</small></dt>
      <dd><b class={tone}>{value}</b><small>{note}</small></dd>
    </div>
  {/each}
</dl>

<style>
  dl {
    display: grid;
    grid-template-columns: repeat(4, minmax(0, 1fr));
  }
  div {
    box-shadow:
      -1px 0 var(--line),
      0 -1px var(--line);
  }
  b {
    font-size: var(--head);
    letter-spacing: -0.018em;
  }
  @media (max-width: 47.99rem) {
    dl {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
  }
</style>
