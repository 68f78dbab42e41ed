// SPDX-License-Identifier: Apache-2.0
// Reads deploys and other changes of services.
import { fromBinary } from '@bufbuild/protobuf';
import { PagerAction } from '$proto/alert_pb';
import { ChangeService, ServiceChangeSchema } from '$proto/change_pb';
import type { GetBriefResponse } from '$proto/incident_pb';
import type { Event } from '$proto/log_pb';
import { client, defuse } from '../../api/client';

export const deploys = client(ChangeService);

export const isDeploy = ({ what }: Event) => what.case === 'pager' && what.value.action === PagerAction.CHANGE;

// The brief has them as bytes: see slim.js.
export const deploysOf = ({ changes }: GetBriefResponse) =>
  changes.map((bytes) => defuse(fromBinary(ServiceChangeSchema, bytes)));
