import { Extension } from '../ui/extension';
import { AETHER } from './aether/pages';
import { LIFECYCLE } from './lifecycle/pages';
import { PROVISIONING } from './provisioning/pages';

/** The models that have pages of their own. No other file outside their folders names one. */
export const MODELS: Extension[] = [AETHER, LIFECYCLE, PROVISIONING];
