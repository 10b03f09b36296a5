import type { components } from '@api';
import { Tone } from '@portal/ui/pill';

export type MyDevice = components['schemas']['MyDevice'];
/** What is known of a device and its SIM card. */
export type Phone = Pick<MyDevice, 'name' | 'card' | 'session' | 'connected'>;

export interface Standing {
  tone: Tone;
  text: string;
}

export function isWithdrawn({ card }: Pick<Phone, 'card'>): boolean {
  return card === 'suspended' || card === 'disabled' || card === 'retired';
}

/** Whether a device is on the network. It is off only if the core says so. */
export function standingOf(phone: Phone): Standing {
  const { card, session, connected } = phone;
  if (card === 'none') return { tone: 'neutral', text: 'no SIM card' };
  if (card === 'in-stock') return { tone: 'neutral', text: 'SIM card not activated' };
  if (!isWithdrawn(phone)) {
    if (connected === undefined) return { tone: 'neutral', text: 'active' };
    return connected ? { tone: 'good', text: 'on the network' } : { tone: 'neutral', text: 'active, not on the network' };
  }
  if (session === 'ended') return { tone: 'neutral', text: `${card}, off the network` };
  if (session === 'lasts' || connected) return { tone: 'bad', text: `${card}, still on the network` };
  return { tone: 'waiting', text: `${card}, may still be on the network` };
}
