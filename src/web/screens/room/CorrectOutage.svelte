<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The dialog that corrects the outage's times on the status page, as an edit of a post. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { GetBriefResponse, Incident } from '$proto/incident_pb';
  import { StatusService, type StatusPost } from '$proto/status_pb';
  import { client, revisionOf } from '../../api/client';
  import { incidents } from '../../api/cluster';
  import { DAY, local, moment } from '../../api/time';
  import IncidentConflicts from '../../forms/IncidentConflicts.svelte';
  import { IncidentEdit, type Version } from '../../forms/incidentEdit.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import { asCommander } from './command';
  import { outageTimes } from './outage';
  import OutageFields from './OutageFields.svelte';

  interface Props {
    brief: GetBriefResponse;
    incident: Incident;
    post: StatusPost;
    onclose: () => void;
  }
  type Times = Record<'start' | 'end', number>;
  const { brief, incident, post, onclose }: Props = $props();

  const opened = untrack(() => brief);
  let basis = $state.raw(opened); // the fields do not follow the live brief, because the edit does not
  function versionOf(read: GetBriefResponse): Version<Times> {
    const { startedAt, endedAt } = read.statusOutage ?? {};
    return { value: { start: moment(startedAt), end: moment(endedAt) }, revision: revisionOf(read) };
  }
  const edit = untrack(
    () =>
      new IncidentEdit({
        stored: versionOf(basis),
        reload: async () => versionOf((basis = await incidents.getBrief({ incidentId: incident.id }))),
        shown: (key) => ({ label: key === 'start' ? 'Started' : 'Ended', text: (ms: number) => (ms ? local(ms) : '') }),
        draft: `outage ${incident.id}`,
        draftMs: DAY,
      }),
  );

  function take(times: ReturnType<typeof outageTimes>): void {
    const [start, end] = [times?.startedAt, times?.endedAt].map((time) => moment(time as never));
    untrack(() => Object.assign(edit.value, { start: start || edit.base.start, end: end || edit.base.end }));
  }

  function send(readSeq: bigint, keys: string[]): Promise<unknown> {
    const changed = (key: keyof Times): number => (keys.includes(key) ? edit.value[key] : 0);
    const outage = outageTimes(changed('start'), changed('end'));
    return client(StatusService).editStatusPost({ ...asCommander(incident), number: post.number, readSeq, outage });
  }
</script>

<Dialog title="Correct the outage’s times" verb="Save" {edit} submit={() => edit.update(send)} {onclose}>
  <IncidentConflicts {edit} />
  {#key `${edit.merges} ${edit.base.start} ${edit.base.end}`}
    <OutageFields
      brief={basis}
      ended={edit.base.end !== 0}
      initial={edit.merges || basis !== opened ? edit.value : undefined}
      onchange={take}
    />
  {/key}
  <p class="dim">
    The duration and the uptime follow, and the page says that the times were corrected. Subscribers are not notified.
  </p>
</Dialog>
