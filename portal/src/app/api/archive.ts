import { inject, Injectable } from '@angular/core';
import type { components } from '@api';
import { Http } from './http';
import { Problem } from './problem';
import { BodyOf, QueryOf, url } from './url';

export type Device = components['schemas']['Device'];
export type DeviceVersion = components['schemas']['DeviceVersions']['versions'][number];
export type GoBack = NonNullable<BodyOf<'/api/v1/transactions', 'post'>['go-back']>;
type Change = components['schemas']['ApiChange'];

/** All that devices have had configured, and the way back to it. */
@Injectable({ providedIn: 'root' })
export class Archive {
  private readonly http = inject(Http);

  device(target: string, query: QueryOf<'/api/v1/targets/{target}/device', 'get'>, signal?: AbortSignal): Promise<Device> {
    return this.http.get(url('/api/v1/targets/{target}/device', { target }), { ...query, outline: true }, signal);
  }

  versions(target: string, limit: number, signal?: AbortSignal): Promise<components['schemas']['DeviceVersions']> {
    return this.http.get(url('/api/v1/targets/{target}/versions', { target }), { limit }, signal);
  }

  accept(target: string): Promise<unknown> {
    return this.http.send('POST', url('/api/v1/targets/{target}/versions/accept', { target }));
  }

  text(target: string, query: QueryOf<'/api/v1/targets/{target}/text', 'get'>, signal?: AbortSignal) {
    return this.http.get(url('/api/v1/targets/{target}/text', { target }), query, signal);
  }

  difference(
    target: string,
    query: QueryOf<'/api/v1/targets/{target}/diff', 'get'>,
    signal?: AbortSignal,
  ): Promise<components['schemas']['Difference']> {
    return this.http.get(url('/api/v1/targets/{target}/diff', { target }), query, signal);
  }

  preview(back: GoBack): Promise<Change> {
    return this.http.post(url('/api/v1/transactions'), { 'go-back': back }, { 'dry-run': true });
  }

  /** Makes the change that a preview has shown, or asks for the approval that it needs. */
  async goBack(back: GoBack, preview: Change, verifies: boolean): Promise<{ change?: Change; approval?: string }> {
    const body = { 'go-back': back, matched: preview.matched, verify: verifies ? {} : undefined };
    const options = { body, query: this.http.consent.query(), headers: { Prefer: 'request-approval' } };
    try {
      return { change: (await this.http.send<Change>('POST', url('/api/v1/transactions'), options)).body };
    } catch (error) {
      const { approval } = Problem.from(error);
      if (approval) return { approval };
      throw error;
    }
  }
}
