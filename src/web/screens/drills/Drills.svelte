<!-- All drills, newest first. -->
<script lang="ts">
  import { DrillService, type Drill } from '$proto/drill_pb';
  import { client } from '../../api/client';
  import { duration, local, moment, span } from '../../api/time';
  import List from '../../forms/List.svelte';
  import type { Column } from '../../forms/resource';
  import { resourceName } from '../../shell/names.svelte';
  import { nameOf } from '../../shell/who.svelte';

  async function page(pageToken: string) {
    const { drills, nextPageToken } = await client(DrillService).listDrills({ pageToken });
    return { items: drills, next: nextPageToken };
  }

  const columns: Column<Drill>[] = [
    {
      label: 'Scenario',
      cell: ({ scenario, incidentId }) => ({
        text: resourceName('incident', incidentId),
        note: incidentId,
        keywords: scenario,
        href: `/drills/${incidentId}`,
      }),
    },
    {
      label: 'Status',
      cell: ({ endedAt }) => (endedAt ? { text: 'Ended', tone: 'dim' } : { text: 'Running', tone: 'warn' }),
    },
    { label: 'Started', cell: ({ startedAt }) => local(moment(startedAt)) },
    { label: 'Director', wide: true, cell: ({ director }) => nameOf(director) },
    {
      label: 'Time to acknowledge',
      wide: true,
      cell: ({ toAcknowledge }) => (toAcknowledge ? duration(span(toAcknowledge)) : ''),
    },
  ];
</script>

<List plural="drills" {page} {columns} concerns={(event) => !!event.incidentId}>
  {#snippet empty()}<p>A drill is a practice incident that follows a scenario.</p>{/snippet}
</List>
