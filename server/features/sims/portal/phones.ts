import { inject, Injectable } from '@angular/core';
import { Configurations } from '@portal/api/configurations';
import { Http } from '@portal/api/http';
import { Past } from '@portal/api/past';
import { Problem } from '@portal/api/problem';
import { Rights } from '@portal/api/rights';
import { Schemas } from '@portal/api/schemas';
import { url } from '@portal/api/url';
import { entryTitle, someNames } from '@portal/model/names';
import { child, formatPath, Path } from '@portal/model/path';
import { members } from '@portal/model/schema';
import { isWithdrawn, Phone } from './standing';

/** A device of a site, and the place of its SIM card. */
export interface SitePhone extends Phone {
  cardPath?: Path;
  isEnabled: boolean;
}

/** Who has reported a device lost, and when. */
export interface Report {
  name: string;
  principal: string;
  time: string;
}

/** The server's comment on the suspension that an owner asks for. */
const REPORTED_LOST = /^The owner of the device .* has reported it lost$/;

export type Step = 'Suspend' | 'Resume';

type Device = Record<string, unknown> & { 'sim-card'?: string; state?: { connected?: string } };
export type Card = Pick<Phone, 'session'> & { status?: Phone['card']; enable?: boolean };

export function statusOf({ status = 'active', enable = true }: Card): Phone['card'] {
  return status === 'active' && !enable ? 'disabled' : status;
}

/** What can be done with a device. A card that is retired or in stock is changed on its own page. */
export function stepOf(phone: Phone): Step | undefined {
  if (phone.card === 'active') return 'Suspend';
  return isWithdrawn(phone) && phone.card !== 'retired' ? 'Resume' : undefined;
}

/** Suspends and resumes devices. That is committed at once, and does not wait in the person's changes. */
@Injectable({ providedIn: 'root' })
export class Phones {
  private readonly http = inject(Http);
  private readonly configurations = inject(Configurations);
  private readonly past = inject(Past);
  private readonly schemas = inject(Schemas);
  private readonly rights = inject(Rights);

  /** Nothing for a device of another model, and for a person who may not read the site's SIM cards. */
  async access(target: string, device: Path): Promise<'change' | 'read' | undefined> {
    if (!members(await this.schemas.at(target, device)).some(([name]) => name === 'sim-card')) return undefined;
    const status = child(child(device.slice(0, -1), 'sim-card'), 'status');
    if ((await this.rights.access('read', target, status)) === 'none') return undefined;
    return (await this.rights.access('propose', target, status)) === 'none' ? 'read' : 'change';
  }

  async read(target: string, path: Path, signal?: AbortSignal): Promise<SitePhone> {
    const device = await this.configurations.get<Device>(target, path, { content: 'all' }, signal);
    const name = entryTitle(device, path.at(-1)!.keys);
    if (!device['sim-card']) return { name, card: 'none', isEnabled: true };
    const cardPath = child(path.slice(0, -1), 'sim-card', { 'sim-id': device['sim-card'] });
    const card = await this.configurations.get<Card>(target, cardPath, { content: 'all' }, signal);
    const connected = device.state?.connected ? device.state.connected !== 'No' : undefined;
    return { name, card: statusOf(card), session: card.session, connected, cardPath, isEnabled: card.enable ?? true };
  }

  /** Of those devices whose card was suspended by a report of their owner, as the history tells. */
  async reports(target: string, phones: Pick<SitePhone, 'name' | 'card' | 'cardPath'>[], signal?: AbortSignal): Promise<Report[]> {
    const found = phones
      .filter(({ card }) => card === 'suspended')
      .map(async ({ name, cardPath }) => {
        const { transactions } = await this.past.blame(target, child(cardPath!, 'status'), signal);
        return transactions.filter(({ comment }) => REPORTED_LOST.test(comment)).map(({ principal, time }) => ({ name, principal, time }));
      });
    return (await Promise.all(found)).flat();
  }

  /**
   * Takes the step for those devices to which it applies. Answers the id of the request if it needs an approval.
   * `resumesLost` says that the person has seen the owners' reports.
   */
  async take(step: Step, target: string, all: SitePhone[], resumesLost: boolean): Promise<string | undefined> {
    const phones = all.filter(phone => stepOf(phone) === step);
    if (!phones.length) return undefined;
    const set = (card: Path, leaf: string, value: unknown) => ({ operation: 'update', target, path: formatPath(child(card, leaf)), value });
    const operations = phones.flatMap(({ cardPath, isEnabled }) => [
      set(cardPath!, 'status', step === 'Suspend' ? 'suspended' : 'active'),
      ...(isEnabled ? [] : [set(cardPath!, 'enable', true)]),
    ]);
    try {
      await this.http.send('POST', url('/api/v1/transactions'), {
        query: { comment: `${step} ${someNames(phones.map(({ name }) => name))}`, ...(resumesLost ? { 'allow-effects': 'resume' } : {}) },
        headers: { Prefer: 'request-approval' },
        body: { operations },
      });
      return undefined;
    } catch (error) {
      const { approval } = Problem.from(error);
      if (!approval) throw error;
      return approval;
    }
  }
}
