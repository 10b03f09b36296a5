import { inject, Injectable } from '@angular/core';
import { child } from '../../model/path';
import { Configurations, ListQuery, Page } from '../../api/configurations';
import { naturalOrder } from '../../model/natural-order';

export type Health = 'ready' | 'progressing' | 'unhealthy' | 'drifted' | 'failed' | 'unknown';

/** What a cluster should run of one deployment, and what it runs. */
export interface Running {
  name: string;
  'wanted-version'?: string;
  'running-version'?: string;
  health?: Health;
  message?: string;
}

export interface Hold {
  author: string;
  reason: string;
  expires: string;
}

export interface Cluster {
  name: string;
  hold?: Hold[];
  state?: { connection?: 'online' | 'offline' | 'unknown'; observed?: string; message?: string; deployment?: Running[] };
}

export interface Deployment {
  name: string;
  bundle: string;
  version: string;
}

/** More of them are not shown side by side. */
const DEPLOYMENTS_MAX = 1000;

/** The lists of the model `lifecycle` that its own pages show. */
@Injectable({ providedIn: 'root' })
export class Lifecycle {
  private readonly configurations = inject(Configurations);

  clusters(target: string, query: ListQuery, signal?: AbortSignal): Promise<Page<Cluster>> {
    const all = { content: 'all', fields: 'name,hold,state', sort: 'name', ...query };
    return this.configurations.list<Cluster>(target, child([], 'cluster'), all, signal);
  }

  /** The versions of a bundle, the highest first. */
  async versions(target: string, bundle: string, signal?: AbortSignal): Promise<string[]> {
    const list = child(child([], 'bundle', { name: bundle }), 'version');
    const { entries } = await this.configurations.list<{ version: string }>(target, list, { fields: 'version' }, signal);
    return entries.map(({ version }) => version).sort((a, b) => naturalOrder(b, a));
  }

  async deployments(target: string, signal?: AbortSignal): Promise<Deployment[]> {
    const query = { fields: 'name,bundle,version', sort: 'name', limit: DEPLOYMENTS_MAX };
    return (await this.configurations.list<Deployment>(target, child([], 'deployment'), query, signal)).entries;
  }
}
