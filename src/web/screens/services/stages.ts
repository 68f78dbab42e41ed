// SPDX-License-Identifier: Apache-2.0
import { ServiceService, Stage } from '$proto/service_pb';
import { client } from '../../api/client';
import { word } from '../../api/words';

export const services = client(ServiceService);
export const stages = [Stage.PROTOTYPE, Stage.DEVELOPMENT, Stage.PRODUCTION, Stage.DEPRECATED, Stage.DEACTIVATED, Stage.SUNSET];
export const stageName = (stage: Stage) => (stage ? word(Stage[stage]) : 'Not on the board');
export const lifecyclePath = (service: string): string => `/services/lifecycle/board?service=${encodeURIComponent(service)}`;
