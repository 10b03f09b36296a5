import { inject, Injectable } from '@angular/core';
import type { components } from '@api';
import { Http } from '@portal/api/http';
import { url } from '@portal/api/url';

export type Repository = components['schemas']['Repository'];

/** Repositories. */
@Injectable({ providedIn: 'root' })
export class Git {
  private readonly http = inject(Http);

  async repositories(signal?: AbortSignal): Promise<Repository[]> {
    return (await this.http.get(url('/api/v1/repositories'), undefined, signal)).repositories;
  }

  sync(name: string): Promise<Repository> {
    return this.http.post(url('/api/v1/repositories/{name}/sync', { name }), { acceptRewrite: false });
  }

  /** The server refuses it at first and lists the effects, which the person is then asked about. */
  accept(name: string, commit: string): Promise<Repository> {
    return this.http.post(url('/api/v1/repositories/{name}/accept', { name }), undefined, { commit });
  }
}
