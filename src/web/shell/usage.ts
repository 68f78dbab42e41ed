// SPDX-License-Identifier: Apache-2.0
// For each screen that stays under "More" while it is unused: whether the cluster uses its feature.
import { CustomerService } from '$proto/customer_pb';
import { paths } from '$proto/kind_paths';
import { PrimaryPagerService } from '$proto/primary_pager_pb';
import { ServiceService } from '$proto/service_pb';
import { StakeholderService } from '$proto/stakeholder_pb';
import { TeamService } from '$proto/team_pb';
import { TrackerService } from '$proto/tracker_pb';
import { WebhookService } from '$proto/webhook_pb';
import { client } from '../api/client';
import { ifRefused } from '../api/errors';

const first = { pageSize: 1 };

const inUse: Record<string, () => Promise<boolean>> = {
  [paths.team]: async () => !!(await client(TeamService).listTeams(first)).teams.length,
  [paths.webhook]: async () => !!(await client(WebhookService).listWebhooks(first)).webhooks.length,
  [paths.tracker]: async () => !!(await client(TrackerService).listTrackers(first)).trackers.length,
  [paths.primary_pager]: async () =>
    !!(await client(PrimaryPagerService).listPrimaryPagers(first)).primaryPagers.length,
  [paths.stakeholder]: async () => !!(await client(StakeholderService).listStakeholders(first)).stakeholders.length,
  [paths.customer]: async () => !!(await client(CustomerService).listCustomers(first)).customers.length,
  // The first page of services is a large enough sample.
  '/services/lifecycle/board': async () =>
    (await client(ServiceService).listServices({})).services.some(({ stage }) => stage),
};

export const readUsage = async (screens: string[]): Promise<Record<string, boolean>> =>
  Object.fromEntries(
    await Promise.all(screens.map(async (path) => [path, await inUse[path]().catch(ifRefused(false))])),
  );
