import { computed, inject, Injectable, signal } from '@angular/core';
import type { components } from '@api';
import { Http } from './http';
import { Problem } from './problem';
import { Access, Action, Rights } from './rights';
import { url } from './url';

export type Person = components['schemas']['Me'];

/** Who uses the portal. The browser keeps the proof in a cookie that no script can read. */
@Injectable({ providedIn: 'root' })
export class Session {
  private readonly http = inject(Http);
  private readonly rights = inject(Rights);
  private readonly current = signal<Person | null>(null);
  readonly person = this.current.asReadonly();
  /** What this person may do with the server itself. */
  private readonly server = signal<ReadonlyMap<Action, Access>>(new Map());
  /** Whether pages offer what only an administrator may do; the server decides in any case. */
  readonly isAdministrator = computed(() => this.server().get('admin') === 'all');
  /** Whether they see who may use the server, and who did what. */
  readonly mayAudit = computed(() => this.server().get('audit') === 'all');

  /** Whether the server has a feature. One that names no features has all. */
  has(feature: string): boolean {
    return this.current()?.features?.includes(feature) ?? true;
  }

  /** Asks the server once; null where nobody is signed in. */
  async find(): Promise<Person | null> {
    if (this.current() === null) {
      try {
        const person = await this.http.get(url('/api/v1/me'));
        this.server.set(await this.rights.at('system'));
        this.current.set(person);
      } catch (error) {
        if (Problem.from(error).status !== 401) throw error;
      }
    }
    return this.current();
  }

  /** How one can sign in here. */
  ways(signal?: AbortSignal): Promise<{ password: boolean; provider: boolean }> {
    return this.http.get(url('/api/v1/login'), undefined, signal);
  }

  /** To be followed by a new page, so that nothing of the last person stays in memory. */
  async signIn(name: string, password: string): Promise<void> {
    const bytes = new TextEncoder().encode(`${name}:${password}`);
    const credentials = btoa(String.fromCharCode(...bytes));
    await this.http.send('POST', url('/api/v1/login'), { query: { cookie: true }, headers: { Authorization: `Basic ${credentials}` } });
  }

  async signOut(): Promise<void> {
    const answer = await this.http.post(url('/api/v1/logout'));
    sessionStorage.clear();
    // A new page, as after the sign-in. Who came through an identity provider signs out there, too.
    location.assign(answer?.continue ?? '/portal/login');
  }
}
