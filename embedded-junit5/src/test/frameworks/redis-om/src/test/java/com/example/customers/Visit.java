package com.example.customers;

import com.redis.om.spring.annotations.Bloom;
import com.redis.om.spring.annotations.CountMin;
import com.redis.om.spring.annotations.Cuckoo;
import org.springframework.data.annotation.Id;
import org.springframework.data.redis.core.RedisHash;

/** An entity whose fields are recorded in probabilistic types instead of an index. Redis OM needs their setters. */
@RedisHash
public class Visit {
    @Id
    private String id;

    @Bloom(name = "visitors", capacity = 1000, errorRate = 0.001)
    private String visitor;

    @Cuckoo(name = "sessions", capacity = 1000)
    private String session;

    @CountMin(name = "pages")
    private String page;

    public Visit() {}

    public Visit(String visitor, String session, String page) {
        this.visitor = visitor;
        this.session = session;
        this.page = page;
    }

    public String getId() {
        return id;
    }

    public String getVisitor() {
        return visitor;
    }

    public void setVisitor(String visitor) {
        this.visitor = visitor;
    }

    public String getSession() {
        return session;
    }

    public void setSession(String session) {
        this.session = session;
    }

    public String getPage() {
        return page;
    }

    public void setPage(String page) {
        this.page = page;
    }
}
