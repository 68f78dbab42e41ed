// SPDX-License-Identifier: Apache-2.0
import { SiteService } from '$proto/site_pb';
import { client } from '../api/client';
import { source } from '../forms/sources';

// The components of the status page, for reference fields.
export const components = source('components', client(SiteService).listSites, ({ sites }) =>
  sites.flatMap((site) => site.groups).map((name) => ({ name })),
);
