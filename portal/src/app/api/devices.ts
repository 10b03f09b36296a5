import { inject, Injectable } from '@angular/core';
import type { components } from '@api';
import { formatPath } from '../model/path';
import { Operation } from './change-sets';
import { Http, Query } from './http';
import { NewModel } from './models';
import { Problem } from './problem';
import { SYSTEM } from './targets';
import { AnswerOf, url } from './url';

export type HostKey = AnswerOf<'/api/v1/netconf/host-key', 'post'>;
type Outcome = AnswerOf<'/api/v1/targets/{target}/connection-test', 'post'>;
export type Certificate = NonNullable<Outcome['certificate']>;
export type DeviceAdvice = NonNullable<Outcome['advice']>;
export type DeviceList = components['schemas']['DeviceList'];
export type NewDevice = DeviceList['targets'][number];
type TargetImport = components['schemas']['TargetImport'];

/** A file of devices, or one device in the query. */
export interface DeviceSource {
  file?: File;
  query: Query;
}

/** Where the YANG of a gNMI device is: in a zip, or in a repository that the server lists. */
export interface YangSource {
  zip?: File;
  repository?: string;
  ref?: string;
  folder?: string;
}

export interface BuiltModel {
  model: NewModel;
  warnings: string[];
  release?: string;
}

const ZIP_BYTES_MAX = 14 * 1024 * 1024;
const BYTES_MAX = 32 * 1024 * 1024;
const POLLS = 240;
const REQUEST_APPROVAL = { Prefer: 'request-approval' };

export function entryOperation(operation: 'create' | 'replace', list: 'credential' | 'target', name: string, value: unknown): Operation {
  const path = formatPath([...['system', `${list}s`].map(step => ({ name: step, keys: {} })), { name: list, keys: { name } }]);
  return { operation, target: SYSTEM, path, value };
}

function base64Of(file: File): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve((reader.result as string).split(',')[1] ?? '');
    reader.onerror = () => reject(Problem.local(`${file.name} cannot be read.`));
    reader.readAsDataURL(file);
  });
}

/** The steps from the address of a device to its imported target. Changes are committed at once: each step needs the one before. */
@Injectable({ providedIn: 'root' })
export class Devices {
  private readonly http = inject(Http);

  hostKey({ address, port, proxy }: NewDevice['connection']): Promise<HostKey> {
    return this.http.post(url('/api/v1/netconf/host-key'), {
      address: String(address),
      port: Number(port),
      proxy: proxy as string | undefined,
    });
  }

  async model({ address, port, proxy, credentials, profile }: NewDevice['connection'], implement: string[]): Promise<BuiltModel> {
    const body = { address, port, proxy, credentials, profile, implement };
    return (await this.http.send<BuiltModel>('POST', url('/api/v1/netconf/model'), { body })).body;
  }

  async buildModel({ modules, connection, vendor }: DeviceAdvice, { zip, ...place }: YangSource, implement: string[]): Promise<BuiltModel> {
    if (zip && zip.size > ZIP_BYTES_MAX) throw Problem.local('The zip is larger than 14 MiB. Pack only the YANG files of one release.');
    const body = { modules, implement, profile: connection['profile'], vendor, ...place, zip: zip && (await base64Of(zip)) };
    return (await this.http.send<BuiltModel>('POST', url('/api/v1/gnmi/model'), { body })).body;
  }

  async remove(target: string): Promise<void> {
    await this.http.send('DELETE', url('/api/v1/targets/{target}', { target }));
  }

  async commit(operation: Operation, comment: string): Promise<void> {
    await this.http.send('POST', url('/api/v1/transactions'), { body: { operations: [operation], comment }, headers: REQUEST_APPROVAL });
  }

  async preview({ file, query }: DeviceSource, signal: AbortSignal): Promise<DeviceList> {
    if (file && file.size > BYTES_MAX) throw Problem.local('The file is larger than 32 MiB. Add its devices in parts.');
    return (await this.http.send<DeviceList>('POST', url('/api/v1/target-imports/preview'), { query, body: file, signal })).body;
  }

  /** One transaction of its own: a fleet is too large for a change set. */
  async add({ file, query }: DeviceSource, isDryRun = false): Promise<TargetImport> {
    const options = isDryRun ? { query: { ...query, 'dry-run': true } } : { query, headers: REQUEST_APPROVAL };
    return (await this.http.send<TargetImport>('POST', url('/api/v1/target-imports'), { ...options, body: file })).body;
  }

  /**
   * Gives what stays on the device because it does not fit the model, and the rules that it breaks. A spare may have nothing.
   * The connection of a new target takes a moment.
   * `builtModel` is the entry of a model that was just built for this device, which is then the judge of its rules.
   */
  async import(target: string, builtModel = ''): Promise<string[] | 'empty'> {
    for (let poll = 0; poll < POLLS; poll++) {
      const { state } = await this.http.get(url('/api/v1/targets/{target}', { target }));
      if (state?.connection === 'connected' || state?.['last-error']) break;
      await new Promise(resolve => setTimeout(resolve, 250));
    }
    const place = url('/api/v1/targets/{target}/import', { target });
    let preview = await this.http.get(place);
    const waiver = (builtModel && preview.waivers) || [];
    if (waiver.length) {
      await this.commit(
        { target: 'system', operation: 'update', path: builtModel, value: { waiver } },
        `Waive the rules that ${target} breaks`,
      );
      preview = await this.http.get(place);
    }
    const { configuration, foreign, violations = [], warnings = [] } = preview;
    if (!Object.keys(configuration ?? {}).length) {
      if (!foreign.length) return 'empty';
      throw Problem.local("It shows no configuration that fits the model. Check the model, the vendor profile and the login's rights.");
    }
    await this.http.send('POST', place);
    return [
      ...waiver.map(one => `Waived, since the device breaks it wherever it applies: ${one.rule}`),
      ...(preview['vendor-misfits'] ?? []).map(one => `In the vendor file: ${one}`),
      ...warnings,
      ...foreign.map(one => `Not imported: ${one.path}: ${one.message}`),
      ...violations.map(one => `Breaks a rule: ${one.path}: ${one.message}`),
    ];
  }
}
