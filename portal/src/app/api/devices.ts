import { inject, Injectable } from '@angular/core';
import { formatPath } from '../model/path';
import { Http } from './http';
import { NewModel } from './models';
import { SYSTEM } from './targets';
import { AnswerOf, url } from './url';

export type HostKey = AnswerOf<'/api/v1/netconf/host-key', 'post'>;

const POLLS = 240;

/** The steps from the address of a NETCONF device to its imported target. Changes are committed at once: each step needs the one before. */
@Injectable({ providedIn: 'root' })
export class Devices {
  private readonly http = inject(Http);

  hostKey(address: string, port: number): Promise<HostKey> {
    return this.http.post(url('/api/v1/netconf/host-key'), { address, port });
  }

  async model(address: string, port: number, credentials: string, implement: string[]): Promise<{ model: NewModel; warnings: string[] }> {
    const body = { address, port, credentials, implement };
    return (await this.http.send<{ model: NewModel; warnings: string[] }>('POST', url('/api/v1/netconf/model'), { body })).body;
  }

  async write(operation: 'create' | 'replace', list: 'credential' | 'target', name: string, value: unknown): Promise<void> {
    const path = formatPath([...['system', `${list}s`].map(step => ({ name: step, keys: {} })), { name: list, keys: { name } }]);
    await this.http.send('POST', url('/api/v1/transactions'), { body: { operations: [{ operation, target: SYSTEM, path, value }] } });
  }

  /** Gives what stays on the device because it does not fit the model, and the rules that it breaks. The connection of a new target takes a moment. */
  async import(target: string): Promise<string[]> {
    for (let poll = 0; poll < POLLS; poll++) {
      const { state } = await this.http.get(url('/api/v1/targets/{target}', { target }));
      if (state?.connection === 'connected' || state?.['last-error']) break;
      await new Promise(resolve => setTimeout(resolve, 250));
    }
    const place = url('/api/v1/targets/{target}/import', { target });
    const { foreign, violations = [] } = await this.http.get(place);
    await this.http.send('POST', place);
    return [
      ...foreign.map(one => `Not imported: ${one.path}: ${one.message}`),
      ...violations.map(one => `Breaks a rule: ${one.path}: ${one.message}`),
    ];
  }
}
