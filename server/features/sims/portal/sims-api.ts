import { inject, Injectable } from '@angular/core';
import type { components } from '@api';
import { Http } from '@portal/api/http';
import { Problem } from '@portal/api/problem';
import { url } from '@portal/api/url';

export type SimImport = components['schemas']['SimImport'];

/** A vendor's file, and what to do with its cards. */
export interface Order {
  target: string;
  site: string;
  file: File;
  devices: boolean;
  group: string;
  status: string;
  op: string;
  sheet: string;
  /** Fields by the headings of columns. */
  meanings: Record<string, string>;
}

const BYTES_MAX = 32 * 1024 * 1024;

/** The importer of SIM cards. Files go to the server as they are, and no key comes back. */
@Injectable({ providedIn: 'root' })
export class Sims {
  private readonly http = inject(Http);

  preview(order: Order, signal: AbortSignal): Promise<SimImport> {
    return this.send(order, true, signal);
  }

  /** Imports the cards, or asks for the approval that this needs. */
  async commit(order: Order): Promise<{ transaction?: number; approval?: string }> {
    try {
      return await this.send(order, false);
    } catch (error) {
      const { approval } = Problem.from(error);
      if (approval) return { approval };
      throw error;
    }
  }

  private async send(
    { target, site, file, devices, group, status, op, sheet, meanings }: Order,
    isDryRun: boolean,
    signal?: AbortSignal,
  ): Promise<SimImport> {
    if (file.size > BYTES_MAX) throw Problem.local('The file is larger than 32 MiB. Import it in parts.');
    if (op && !/^[\da-f]{32}$/i.test(op)) throw Problem.local('The OP has 32 hexadecimal digits.');
    const columns = Object.entries(meanings).map(([heading, field]) => `${heading.replace(/[,=]/g, ' ')}=${field}`);
    const given = Object.entries({ group, status, sheet, columns: columns.join() }).filter(([, text]) => text);
    const query = { site, devices, ...Object.fromEntries(given), 'dry-run': isDryRun };
    const headers = { ...(op ? { 'Trimtab-Sim-Op': op } : {}), ...(isDryRun ? {} : { Prefer: 'request-approval' }) };
    return (
      await this.http.send<SimImport>('POST', url('/api/v1/targets/{target}/sims/import', { target }), {
        query,
        headers,
        body: file,
        signal,
      })
    ).body;
  }
}
