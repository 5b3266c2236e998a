command: [env, KHA_CONFIG=abc, sh, -c, {template: started-with.conf.ftl, quoted: true}]
after: {/run/kha/units/%n: KHA_CONFIG=abc}
