// SPDX-License-Identifier: Apache-2.0
// The methods of ClusterService other than the status. slim.js moves them out of the first load.
import { ClusterAdminService } from '$proto/cluster_admin_pb';
import { ClusterService } from '$proto/cluster_pb';
import { client } from '../../api/client';

export const clusterAdmin = client(Object.assign(ClusterAdminService, { typeName: ClusterService.typeName }));
