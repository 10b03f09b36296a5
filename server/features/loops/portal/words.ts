import { Tone } from '@portal/ui/pill';
import { Loop } from './loops-api';

export const MODE: Record<Loop['mode'], { text: string; tone: Tone; verb: string }> = {
  active: { text: 'active', tone: 'good', verb: 'Let it act' },
  propose: { text: 'only proposes', tone: 'waiting', verb: 'Let it only propose' },
  paused: { text: 'paused', tone: 'neutral', verb: 'Pause' },
};
