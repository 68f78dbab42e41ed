<!-- Pages people manually, outside an incident. -->
<script lang="ts">
  import { AlertService } from '$proto/alert_pb';
  import { client } from '../../api/client';
  import { numberOf } from '../../api/incident';
  import Picker from '../../forms/Picker.svelte';
  import { schedules, teams, users } from '../../forms/sources';
  import Dialog from '../../parts/Dialog.svelte';
  import Segments from '../../parts/Segments.svelte';
  import { go } from '../../shell/router.svelte';
  import TeamPages from '../alerts/TeamPages.svelte';

  const { onclose }: { onclose: () => void } = $props();
  const id = $props.id();
  let kind = $state('user'),
    names = $state<string[]>([]),
    everybody = $state(false),
    why = $state('');

  async function submit() {
    const prefix = kind === 'team' && everybody ? 'all' : kind;
    const { alert } = await client(AlertService).callPeople({ targets: names.map((name) => `${prefix}:${name}`), why });
    go(`/alerts/${numberOf(alert!.id)}`);
  }
</script>

<Dialog title="Page someone" verb="Send page" {submit} {onclose}>
  <Segments
    label="Recipient type"
    choices={{ user: 'People', schedule: 'On call', team: 'Teams' }}
    bind:value={() => kind, (chosen) => ([kind, names] = [chosen, []])}
  />
  <div class="field">
    <label for={id}>Recipients</label>
    {#key kind}<Picker
        {id}
        source={{ user: users, schedule: schedules, team: teams }[kind]}
        values={names}
        onchange={(chosen) => (names = chosen)}
        many
        required
      />{/key}
  </div>
  <label>Message <input required dir="auto" bind:value={why} /></label>
  <TeamPages teams={kind === 'team' ? names : []} bind:everybody />
</Dialog>
