import { inject, Injectable, signal } from '@angular/core';
import type { components } from '@api';
import { Http } from './http';
import { url } from './url';

export type Repository = components['schemas']['Repository'];
export type Authority = components['schemas']['Authority'];

/** How long the rules of a target are believed. */
const FRESH_MS = 5000;

/** Repositories, and who owns which value. */
@Injectable({ providedIn: 'root' })
export class Git {
  private readonly http = inject(Http);
  private readonly known = new Map<string, { until: number; answer: Promise<Authority> }>();
  private readonly forgotten = signal(0);
  /** Another value when an override has begun or ended here, so that pages ask again. */
  readonly version = this.forgotten.asReadonly();

  async repositories(signal?: AbortSignal): Promise<Repository[]> {
    return (await this.http.get(url('/api/v1/repositories'), undefined, signal)).repositories;
  }

  sync(name: string): Promise<Repository> {
    return this.http.post(url('/api/v1/repositories/{name}/sync', { name }), { acceptRewrite: false });
  }

  /** The rules and overrides of a target. All values of a page share one request. */
  authority(target: string): Promise<Authority> {
    let entry = this.known.get(target);
    if (!entry || entry.until < Date.now()) {
      entry = { until: Date.now() + FRESH_MS, answer: this.http.get(url('/api/v1/targets/{target}/authority', { target }), { limit: 0 }) };
      this.known.set(target, entry);
    }
    return entry.answer;
  }

  /** The file that has the values of a place. */
  async file(target: string, path: string, signal?: AbortSignal): Promise<string | undefined> {
    return (await this.http.get(url('/api/v1/targets/{target}/authority', { target }), { path, limit: 1 }, signal)).values.at(0)?.file;
  }

  async override(target: string, path: string, seconds: number, reason: string): Promise<void> {
    await this.http.post(url('/api/v1/targets/{target}/overrides', { target }), { path, seconds, reason });
    this.forget();
  }

  async endOverride(target: string, path: string): Promise<void> {
    await this.http.send('DELETE', url('/api/v1/targets/{target}/overrides', { target }), { query: { path } });
    this.forget();
  }

  private forget(): void {
    this.known.clear();
    this.forgotten.update(times => times + 1);
  }
}
