import { inject, Injectable } from '@angular/core';
import type { components } from '@api';
import { Http } from '@portal/api/http';
import { url } from '@portal/api/url';

export type Loop = components['schemas']['Loop'];

@Injectable({ providedIn: 'root' })
export class LoopsApi {
  private readonly http = inject(Http);

  async loops(signal?: AbortSignal): Promise<Loop[]> {
    return (await this.http.get(url('/api/v1/loops'), undefined, signal)).loops;
  }

  loop(name: string, signal?: AbortSignal): Promise<Loop> {
    return this.http.get(url('/api/v1/loops/{name}', { name }), undefined, signal);
  }

  async release(name: string): Promise<void> {
    await this.http.send('POST', url('/api/v1/loops/{name}/release', { name }));
  }
}
