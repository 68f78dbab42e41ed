// SPDX-License-Identifier: Apache-2.0
// slim.js turns a brief's CustomerSummary into bytes, which keeps its descriptor out of the first load.
import { fromBinary } from '@bufbuild/protobuf';
import { CustomerSummarySchema } from '$proto/customer_pb';
import { defuse } from '../../api/client';

export const decode = (bytes: Uint8Array) => defuse(fromBinary(CustomerSummarySchema, bytes));
