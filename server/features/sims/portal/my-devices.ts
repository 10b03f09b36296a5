import { Component, computed, inject, resource, signal } from '@angular/core';
import { Http } from '@portal/api/http';
import { Problem } from '@portal/api/problem';
import { url } from '@portal/api/url';
import { shown } from '@portal/model/values';
import { Attempt } from '@portal/ui/attempt';
import { Empty } from '@portal/ui/empty';
import { latest } from '@portal/ui/latest';
import { Pill } from '@portal/ui/pill';
import { ProblemNote } from '@portal/ui/problem-note';
import { refresh } from '@portal/ui/refresh';
import { renewal } from '@portal/ui/renewal';
import { isWithdrawn, MyDevice, standingOf } from './standing';

const ASK = 'Ask your administrator.';

/** An end user's page: their devices, whether each can connect, and a way to report one lost. */
@Component({
  selector: 'tt-my-devices',
  imports: [Empty, Pill, ProblemNote],
  templateUrl: './my-devices.html',
  styles: `
    .card,
    tt-problem {
      overflow-wrap: anywhere;
    }
    h1 + tt-problem,
    h1 + .card {
      margin-top: 16px;
    }
    .catalogue > .card {
      gap: 12px;
    }
    .button {
      min-height: 44px;
    }
  `,
})
export class MyDevicesPage {
  private readonly http = inject(Http);

  protected readonly standing = standingOf;
  protected readonly attempt = new Attempt();
  protected readonly failure = computed(() => {
    const error = this.attempt.failure();
    const isRefused = error instanceof Problem && error.status === 409;
    return isRefused ? new Problem(409, { ...error.body, title: 'Your device is not suspended' }) : error;
  });
  protected readonly mine = resource({ loader: ({ abortSignal }) => this.http.get(url('/api/v1/me/devices'), undefined, abortSignal) });
  protected readonly shown = latest(this.mine);
  /** The device that somebody is asked about before it is suspended. */
  protected readonly asked = signal('');
  /** The device whose suspension the core had not confirmed when it was reported. */
  protected readonly unconfirmed = signal('');
  private readonly renew = renewal(this.mine);

  constructor() {
    refresh(() => this.mine.reload(), 3000); // an end user gets no events
  }

  protected key({ target, site, device }: MyDevice): string {
    return `${target}/${site}/${device}`;
  }

  protected mayReport({ card }: MyDevice): boolean {
    return card === 'active' || card === 'disabled' || card === 'in-stock';
  }

  /** The answer to "Can it connect?". */
  protected answer(device: MyDevice): string {
    if (device.card === 'none' && this.unconfirmed() === this.key(device)) {
      return 'Your report is recorded, but the network may still serve this device. If it was stolen, call your administrator now.';
    }
    if (isWithdrawn(device)) {
      if (device.session !== 'ended' && this.unconfirmed() === this.key(device)) {
        return 'Its SIM card is suspended, but the network has not confirmed that. If it was stolen, call your administrator now.';
      }
      return device.session === 'ended'
        ? `No. Its SIM card is ${device.card}. Only your administrator can switch it on again.`
        : `Its SIM card is ${device.card}, but its present connection may go on. If it was stolen, call your administrator now.`;
    }
    if (device.card === 'none') return `No. It has no SIM card. ${ASK}`;
    if (device.card === 'in-stock') return `No. Its SIM card is not activated yet. ${ASK}`;
    if (device.checks.includes('keys')) return `No. The network does not know its SIM card. ${ASK}`;
    if (device.checks.length) return `No. It has not been given access to the network. ${ASK}`;
    if (device.connected) return 'Yes. It is connected now.';
    if (device.ready) return 'Yes. If it does not connect, check its signal and restart it.';
    return 'The network does not report the state of this device at the moment.';
  }

  /** The answer to "How much has it used?"; empty if the network does not count. */
  protected usage(device: MyDevice): string {
    const [today, month, missed] = [device['bytes-today'], device['bytes-this-month'], device['missed-seconds']];
    if (month === undefined && missed === undefined) return '';
    const text = (bytes?: number) => (bytes === undefined ? 'not measured' : shown(bytes, { 'x-yang-units': 'bytes', readOnly: true }));
    const gap = month !== undefined && missed !== 0 ? ' The month is only partly measured.' : '';
    return `Today: ${text(today)}. This month: ${text(month)}.${gap}`;
  }

  protected ask(key: string): void {
    this.attempt.failure.set(null);
    this.asked.set(key);
  }

  protected async report({ target, site, device }: MyDevice): Promise<void> {
    const address = url('/api/v1/me/devices/{target}/{site}/{device}/report-lost', { target, site, device });
    const send = async () => {
      const answer = await this.http.post(address);
      this.unconfirmed.set(answer['at-core'] === false ? this.key(answer) : '');
    };
    if (await this.attempt.run(send)) this.asked.set('');
    this.renew();
  }
}
